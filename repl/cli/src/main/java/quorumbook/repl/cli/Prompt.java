package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.Optional;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.workbook.command.ExperimentFile;

/** Opens the prompt for the command line, and returns the exit code. */
@FunctionalInterface
public interface Prompt {
    int open(RuntimeChoice runtime, Start start);

    /**
     * The options with which the prompt starts.
     *
     * @param course the folder of a custom course
     * @param playground the cluster to start on instead of a lesson
     * @param experiment what to run on that cluster first
     * @param language the value of {@code --lang}
     * @param opensPage whether the prompt starts by running {@code /web}
     * @param port the value of {@code --port}
     */
    record Start(
            Optional<Path> course,
            Optional<ClusterSpec> playground,
            Optional<ExperimentFile> experiment,
            Optional<String> language,
            boolean opensPage,
            Optional<Integer> port) {}
}
