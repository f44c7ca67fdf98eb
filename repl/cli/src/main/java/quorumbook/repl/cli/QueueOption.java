package quorumbook.repl.cli;

import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.embedded.EmbeddedBroker;
import quorumbook.repl.net.ListenOptions;
import quorumbook.repl.page.Screen;

/** The options of {@code grade} that choose a queue. */
final class QueueOption {
    private static final String EMBEDDED = "embedded";

    @Option(
            names = "--queue",
            paramLabel = "HOST:PORT|embedded",
            description =
                    "Have the submissions judged by 'quorumbook worker' on other machines, through this Kafka cluster. embedded starts a broker.")
    private Optional<String> queue = Optional.empty();

    @Mixin
    private final CommandConfigOption config = new CommandConfigOption();

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description =
                    "The embedded broker accepts workers at this address of this machine; 0.0.0.0 means all. Without it, only workers on this machine.")
    private Optional<String> listen = Optional.empty();

    @Option(
            names = "--port",
            paramLabel = "N",
            description =
                    "The embedded broker's port; 0 picks a free one (default: " + EmbeddedBroker.DEFAULT_PORT + ").")
    private Optional<Integer> port = Optional.empty();

    @Option(
            names = "--advertise",
            paramLabel = "HOST",
            description = "The embedded broker's name or address, if workers reach this machine by another one.")
    private Optional<String> advertise = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    /** The Kafka cluster to which the jobs are sent. */
    sealed interface Target {
        record Existing(QueueConnection connection) implements Target {}

        record Embedded(ListenOptions listen) implements Target {}
    }

    /** Returns the queue's cluster, or empty if grading runs on this machine without a queue. */
    Optional<Target> target(Screen screen) {
        boolean isEmbedded = queue.filter(EMBEDDED::equals).isPresent();
        if (!isEmbedded && (listen.isPresent() || port.isPresent() || advertise.isPresent())) {
            throw Usage.wrong(spec, "--listen, --port and --advertise need --queue embedded.");
        }
        if (config.isGiven() && (isEmbedded || queue.isEmpty())) {
            throw Usage.wrong(
                    spec,
                    "--command-config needs --queue HOST:PORT. An embedded broker generates its own credentials.");
        }
        return queue.map(word -> isEmbedded
                ? new Target.Embedded(
                        ListenArguments.parse(listen.orElse(ListenArguments.LOOPBACK), port, advertise, spec))
                : new Target.Existing(config.connection(word, screen)));
    }
}
