package quorumbook.repl.cli;

import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.repl.workbook.command.PlayOptions;

/** The command {@code play}: opens the prompt in the playground. */
@Command(
        name = "play",
        description = "Open the prompt on a cluster without an exercise.",
        mixinStandardHelpOptions = true,
        footer = {"", "zk1 listens on port 2181 and kafka1 on port 9092 if those are free."})
final class PlayCli implements Callable<Integer> {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "zookeeper|kafka|both",
            completionCandidates = Kinds.class,
            description = "Which servers to start; both by default.")
    private Optional<String> kind = Optional.empty();

    @Option(
            names = PlayOptions.SERVERS,
            paramLabel = "N",
            description = "ZooKeeper servers: 1 to " + PlayOptions.MAX_NODES + ", by default "
                    + PlayOptions.DEFAULT_SERVERS + ".")
    private Optional<String> servers = Optional.empty();

    @Option(
            names = PlayOptions.BROKERS,
            paramLabel = "N",
            description = "Kafka brokers: 1 to " + PlayOptions.MAX_NODES + ", by default " + PlayOptions.DEFAULT_BROKERS
                    + ".")
    private Optional<String> brokers = Optional.empty();

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private final RuntimeOption runtime = new RuntimeOption();

    @Mixin
    private final ClassPathOption classPath = new ClassPathOption();

    @Override
    public Integer call() {
        classPath.apply(spec);
        Prompt.Start start = new Prompt.Start(
                Quorumbook.course(spec),
                Optional.of(cluster()),
                Quorumbook.language(spec),
                Quorumbook.opensPage(spec),
                Quorumbook.pagePort(spec));
        return Quorumbook.prompt(spec).open(runtime.choice(), start);
    }

    private ClusterSpec cluster() {
        try {
            return new PlayOptions(kind, servers, brokers).cluster();
        } catch (IllegalArgumentException e) {
            throw Usage.wrong(spec, String.valueOf(e.getMessage()));
        }
    }

    /** The candidates for shell completion. */
    static final class Kinds extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Kinds() {
            super(PlayOptions.KINDS);
        }
    }
}
