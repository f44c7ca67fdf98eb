package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import quorumbook.repl.grading.queue.CommandConfig;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** {@code --command-config}: how to connect to an existing Kafka cluster. */
final class CommandConfigOption {
    private static final Pattern ADDRESS = Pattern.compile("(\\w+://)?(\\[[\\w:.%]+]|[\\w.-]+):\\d{1,5}");

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "The TLS and SASL settings for --queue, in a properties file as Kafka's tools take it.")
    private Optional<Path> file = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    boolean isGiven() {
        return file.isPresent();
    }

    /** Creates the connection settings, and validates them and the address as far as is possible without contacting a broker. */
    QueueConnection connection(String bootstrap, Screen screen) {
        if (!Stream.of(bootstrap.split(",", -1))
                .allMatch(address -> ADDRESS.matcher(address.strip()).matches())) {
            throw Usage.wrong(
                    spec,
                    "--queue takes HOST:PORT of a Kafka broker, or several with commas, but got '" + bootstrap
                            + "'. Only grade also takes 'embedded', and then prints the address for workers.");
        }
        CommandConfig config = file.map(this::read).orElse(CommandConfig.NONE);
        if (!config.ignored().isEmpty()) {
            screen.show(Page.of(Span.warning("Only the connection settings in " + file.orElseThrow()
                    + " are used. Ignored: " + String.join(", ", config.ignored()) + ".")));
        }
        QueueConnection connection = new QueueConnection(bootstrap, config.settings());
        try {
            connection.admin().close(Duration.ZERO);
        } catch (KafkaException e) {
            throw Usage.wrong(
                    spec,
                    "Cannot connect to " + bootstrap + " (" + QueueException.reason(e) + "). Check --queue"
                            + file.map(path -> " and " + path).orElse("") + ".");
        }
        return connection;
    }

    private CommandConfig read(Path path) {
        try {
            return CommandConfig.read(path);
        } catch (IOException e) {
            String why = e instanceof NoSuchFileException ? "there is no such file" : e.getMessage();
            throw Usage.wrong(spec, "Cannot read " + path + " for --command-config: " + why + ".");
        }
    }
}
