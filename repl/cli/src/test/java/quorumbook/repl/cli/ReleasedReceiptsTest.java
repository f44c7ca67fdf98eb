package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.store.Receipt;

/** Replays each receipt that a release wrote for a built-in exercise, and compares the output with the receipt's own result. */
class ReleasedReceiptsTest extends Listening {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released");

    static List<Path> judgedReceipts() throws IOException {
        List<Path> judged = new ArrayList<>();
        try (Stream<Path> files = Files.walk(RELEASED)) {
            for (Path file : files.filter(each -> each.endsWith("receipt.json")).toList()) {
                AttemptResult result = Receipt.read(file).result();
                if (result.engine().course().isEmpty() && !result.checks().isEmpty()) {
                    judged.add(RELEASED.relativize(file));
                }
            }
        }
        return judged;
    }

    @ParameterizedTest
    @MethodSource("judgedReceipts")
    void aReceiptKeepsItsVerdicts(Path receipt) throws IOException {
        Path file = RELEASED.resolve(receipt);
        AttemptResult stored = Receipt.read(file).result();
        boolean hasLaterRevision =
                receipt.startsWith("8234cac7") && stored.exercise().equals("zookeeper/naming");

        assertThat(Quorumbook.run(new String[] {"replay", file.toString()}, (choice, course) -> 0))
                .as(said())
                .isZero();
        assertThat(said()).contains(hasLaterRevision ? "these are the stored verdicts" : "The same verdicts.");
        for (CheckResult check : stored.checks()) {
            if (check.verdict() == Outcome.PASS || check.verdict() == Outcome.FAIL) {
                assertThat(said())
                        .containsPattern((check.verdict() == Outcome.PASS ? "[✓~]" : "✗") + "[^✓~✗]* " + check.id());
            }
        }
    }
}
