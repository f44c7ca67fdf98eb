package quorumbook.repl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.RunInput;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.grading.store.Store;

class ReplayCliTest extends Listening {
    private static final String TEXT = "zk create /app x\n";
    private static final CheckResult FAILED = new CheckResult(
            "sign-is-open",
            "the sign says open",
            Outcome.FAIL,
            "",
            "it is open",
            "it is closed",
            "zk get /app",
            Optional.empty(),
            Optional.empty(),
            List.of());

    @TempDir
    private Path temp;

    private Path receipt = Path.of("");

    @BeforeEach
    void keepAReceipt() throws IOException {
        receipt = keep(result("attempt-1", Optional.empty()));
    }

    private static AttemptResult result(String attempt, Optional<String> trouble) {
        return result(attempt, trouble, Version.ofQuorumbook(), List.of());
    }

    private static AttemptResult result(
            String attempt, Optional<String> trouble, String release, List<CheckResult> checks) {
        return new AttemptResult(
                "alice",
                "zookeeper/tree",
                "A tree of znodes",
                attempt,
                7,
                DigestUtils.sha256Hex(TEXT),
                Instant.parse("2026-11-22T12:00:00Z"),
                Duration.ofSeconds(1),
                new Engine(release, "3.9.5", "4.3.1", "3.9.2", "processes", "none", "17"),
                trouble,
                trouble.isPresent() ? AttemptResult.Blame.INFRASTRUCTURE : AttemptResult.Blame.NOBODY,
                List.of(),
                6,
                checks,
                "",
                false,
                false);
    }

    private Path keep(AttemptResult result, Event... events) throws IOException {
        History history = new History(new Given(7, Map.of("root", "/app")), List.of(events));
        RunInput input = new RunInput("a server", Optional.of(TEXT), Optional.of(Duration.ofSeconds(900)));
        RunRecord run = new RunRecord(result, Optional.of(history), Map.of(), Optional.empty());
        try (Store store = Store.open(temp.resolve("out"))) {
            return store.save(run, input);
        }
    }

    @Test
    void aReceiptThatWasChangedIsSaidToBeSoAndNothingIsConcluded() throws IOException {
        Files.writeString(receipt.resolve("submission.jsh"), "zk create /app y\n");

        assertThat(replay(receipt)).isEqualTo(2);
        assertThat(said())
                .contains("is not as it was kept: submission.jsh was changed. Nothing is concluded from it.")
                .doesNotContain("Usage:");
    }

    @Test
    void aFolderWithoutAReceiptHoldsNothingToJudge() throws IOException {
        assertThat(replay(Files.createDirectory(temp.resolve("empty")))).isEqualTo(2);
        assertThat(said()).contains("There is no receipt in").doesNotContain("Usage:");
    }

    @Test
    void aPathToNothingIsWrongUsage() {
        assertThat(replay(temp.resolve("nowhere"))).isEqualTo(3);
    }

    @Test
    void aReceiptThatIsWholeIsJudged() {
        assertThat(replay(receipt)).isEqualTo(1);
        assertThat(said()).contains("Other verdicts than before.");
    }

    @Test
    void whatAnotherReleaseJudgedDifferentlyIsShownAsItWasStored() throws IOException {
        assertThat(replay(keep(result("attempt-2", Optional.empty(), "1.0.0", List.of(FAILED)))))
                .isZero();
        assertShowsTheStoredFailure();
    }

    @Test
    void aHistoryOfAnotherRevisionIsNotJudged() throws IOException {
        AttemptResult result = result("attempt-2", Optional.empty(), Version.ofQuorumbook(), List.of(FAILED));

        assertThat(replay(keep(result, new Event.Noted(Instant.EPOCH, "trial revision", "7"))))
                .isZero();
        assertShowsTheStoredFailure();
    }

    @Test
    void aChangedReceiptOfAnotherReleaseIsReported() throws IOException {
        Path earlier = keep(result("attempt-2", Optional.empty(), "1.0.0", List.of(FAILED)));
        Path result = earlier.resolve("result.json");
        Files.writeString(result, Files.readString(result).replace("it is closed", "it is open"));

        assertThat(replay(earlier)).isEqualTo(2);
        assertThat(said()).contains("result.json was changed").doesNotContain("stored verdicts");
    }

    private void assertShowsTheStoredFailure() {
        assertThat(said())
                .containsSubsequence(
                        "the sign says open",
                        "it is open",
                        "it is closed",
                        "zk get /app",
                        "The checks have changed since then",
                        "checksums",
                        "--run")
                .doesNotContain("Other verdicts", "no such check");
    }

    @Test
    void whatNobodyCouldTellIsShownButComesToNoVerdict() throws IOException {
        assertThat(replay(keep(result("attempt-2", Optional.of("The machine was too busy.")))))
                .isEqualTo(2);
        assertThat(said())
                .contains("This was seen, but it counts for nothing: The machine was too busy.")
                .doesNotContain("verdicts");
    }

    @Test
    void whyNothingWasJudgedEndsAsASentenceDoes() throws IOException {
        for (String why : List.of("nothing was handed in", "zookeeper/tree.jsh is a link.")) {
            AttemptResult unjudged = result("attempt-" + why.length(), Optional.of(why));
            try (Store store = Store.open(temp.resolve("out"))) {
                assertThat(replay(store.save(RunRecord.withoutEvidence(unjudged), RunInput.NONE)))
                        .isEqualTo(2);
            }
        }
        assertThat(said())
                .contains("could be judged: nothing was handed in.", "could be judged: zookeeper/tree.jsh is a link.")
                .doesNotContain("..");
    }

    @Test
    void aSubmissionThatIsRunAgainMayRunAsLongAsItMightThen() throws IOException {
        assertThat(Limits.of(Receipt.read(receipt)).totalTime()).isEqualTo(Duration.ofSeconds(900));
    }

    private static int replay(Path place) {
        return Quorumbook.run(new String[] {"replay", place.toString()}, (choice, course) -> 0);
    }
}
