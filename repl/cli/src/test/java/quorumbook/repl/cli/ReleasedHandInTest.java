package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.Folders;
import quorumbook.repl.attempt.EndMarks;
import quorumbook.repl.attempt.Fact;
import quorumbook.repl.attempt.PromptVerdict;
import quorumbook.repl.attempt.RecordedInput;
import quorumbook.repl.input.InputReader;

/** Commit 1aa6a30c wrote these hand-ins and grades. Never regenerate them: users have such files. Ana has created two of three znodes. */
class ReleasedHandInTest extends Listening {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released/1aa6a30c");
    private static final Path TREE = RELEASED.resolve("class/ana/zookeeper/tree.jsh");

    @Test
    void aStoredPartOfAShareKeepsItsPoints(@TempDir Path temp) throws IOException {
        Path grades = temp.resolve("grades");
        Folders.copy(RELEASED.resolve("grades"), grades);

        run(
                "grade",
                RELEASED.resolve("class").toString(),
                "--out=" + grades,
                "--exercise=tree",
                "--format=csv",
                "--trust",
                "--runtime=processes");

        assertThat(grades.resolve("csv/gradebook.csv")).content().contains("ana,9.00,");
        assertThat(grades.resolve("index.jsonl"))
                .as("nothing is judged again")
                .hasSameBinaryContentAs(RELEASED.resolve("grades/index.jsonl"));
    }

    @Test
    void theReceiptReplaysToItsVerdicts() throws IOException {
        try (Stream<Path> receipts = Files.list(RELEASED.resolve("grades/receipts/ana/zookeeper/tree"))) {
            assertThat(receipts).singleElement().satisfies(receipt -> run("replay", receipt.toString()));
        }
    }

    @Test
    void theVerdictOfThePromptIsRead() throws IOException {
        assertThat(PromptVerdict.readFrom(Files.readString(TREE)))
                .contains(new PromptVerdict(
                        false, List.of("tree-has-its-znodes"), List.of("root-was-kept", "old-branch-is-gone")));
    }

    @Test
    void failedAndStoppedLinesAreRecognized() throws IOException {
        assertThat(inputs(TREE))
                .containsSubsequence(
                        new RecordedInput("zk create $root/$stock/$apples $applecount", new Fact.Failed()),
                        new RecordedInput("zk create $root/$stock/$apples $applecount"),
                        new RecordedInput("/await deleted $root/$old"),
                        new RecordedInput(
                                "Thread.sleep(600_000) // Ctrl-C // stopped after 4 s",
                                new Fact.Stopped(Duration.ofSeconds(4))));
        assertThat(inputs(RELEASED.resolve("stopped-tool.jsh")))
                .containsExactly(new RecordedInput(
                        "kafka-console-consumer --topic $clicks --group readers",
                        new Fact.Stopped(Duration.ofSeconds(21))));
    }

    private static List<RecordedInput> inputs(Path file) throws IOException {
        String text = Files.readString(file);
        return EndMarks.read(text, InputReader.WITHOUT_JSHELL.inputs(text));
    }

    private void run(String... arguments) {
        assertThat(Quorumbook.run(arguments, (choice, course) -> 0)).as(said()).isZero();
    }
}
