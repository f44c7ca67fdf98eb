package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.Optional;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.RuntimeChoice;

/** Opens the prompt for the command line, and returns the exit code. */
@FunctionalInterface
public interface Prompt {
    int open(RuntimeChoice runtime, Start start);

    /**
     * @param course the folder of a course of one's own
     * @param playground the cluster to begin on instead of a lesson
     * @param language the value of {@code --lang}
     * @param opensPage whether it begins with {@code /web}
     * @param port the value of {@code --port}
     */
    record Start(
            Optional<Path> course,
            Optional<ClusterSpec> playground,
            Optional<String> language,
            boolean opensPage,
            Optional<Integer> port) {}
}
