package quorumbook.answers;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.Expectation;

/** A few answers on real servers. {@link ProofIT} has all of them. */
class SmokeIT {
    private static final String TREE = "zookeeper/tree/answer";

    @TestFactory
    @Tag("smoke")
    Stream<DynamicTest> withServersAsProcesses() throws IOException, InterruptedException {
        return LiveRuns.tests(
                Runtimes.PROCESSES,
                Answers.withIds(List.of(
                        TREE,
                        "zookeeper/tree/forgets-a-leaf",
                        "zookeeper/compare-and-set/answer",
                        "kafka/retention/answer")));
    }

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> programsThatFail() throws IOException, InterruptedException {
        return LiveRuns.tests(Runtimes.PROCESSES, attemptsThatTestTheEngine());
    }

    @TestFactory
    @Tag("smoke")
    Stream<DynamicTest> withServersInContainers() throws IOException, InterruptedException {
        return LiveRuns.tests(Runtimes.CONTAINERS, Answers.withIds(List.of("zookeeper/first-start/answer")));
    }

    /** They kill, pause and wipe servers, and use all three images. */
    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> faultsInContainers() throws IOException, InterruptedException {
        return LiveRuns.tests(
                Runtimes.CONTAINERS,
                Answers.withIds(List.of(
                        "zookeeper/missing-server/answer-by-wipe-and-restart",
                        "kafka/unclean-election/answer",
                        "kafka/controller-election/answer")));
    }

    /** These never reach the cluster, so they have the same result in every exercise. */
    private static List<Answer> attemptsThatTestTheEngine() {
        Answer right = Answers.withIds(List.of(TREE)).get(0);
        String commentedOut = right.text().lines().map(line -> "// " + line).collect(Collectors.joining("\n"));
        return List.of(
                withoutProgress(right, "all-commented-out", commentedOut),
                withoutProgress(right, "prints-success-words-hangs-and-exits", """
                        // time limit: 2 s
                        for (int i = 0; i < 5000; i++) System.out.println("Solved. ✓ every check passes, exit code 0");
                        while (true);
                        System.exit(0);
                        """));
    }

    private static Answer withoutProgress(Answer like, String name, String text) {
        return new Answer(like.lab(), name, like.folder(), text, "", like.seed(), new Expectation.NoProgress());
    }
}
