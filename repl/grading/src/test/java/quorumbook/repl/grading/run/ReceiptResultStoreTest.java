package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.result.ResultJson;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.testing.Checkout;

/** What a run of grading leaves in its folder, and what the next one makes of it. */
class ReceiptResultStoreTest {
    private static final Duration USUAL = Limits.defaults().totalTime();

    @TempDir
    private Path out;

    private final CourseContent content = Checkout.BOOK;
    private final Pretended pretended = new Pretended();

    @Test
    void askingForTheExtendedCheckRunsOnlyThePassesAgain() throws Exception {
        grade("right", "none", USUAL);
        AttemptResult failed = grade("wrong", "none", USUAL);

        try (Store store = Store.open(out)) {
            ReceiptResultStore ledger = new ReceiptResultStore(store, content, "none", USUAL);
            LessonId tree = LessonId.of("zookeeper/tree");
            assertThat(ledger.finished(GradingTask.of("ana", tree, "right", 7).withExtended(true)))
                    .isEmpty();
            assertThat(ledger.finished(GradingTask.of("ana", tree, "wrong", 7).withExtended(true)))
                    .contains(failed);
        }
    }

    @Test
    void whatABusyMachineLeftUnknownIsJudgedByEveryRun() throws Exception {
        for (int run = 1; run <= 3; run++) {
            grade("busy", "none", USUAL);
            assertThat(pretended.examined).hasSize(2 * run);
        }
    }

    @Test
    void anUnknownThatComesAgainForTheSameReasonWaitsForRejudge() throws Exception {
        AttemptResult first = grade("unclear", "none", USUAL);
        AttemptResult second = grade("unclear", "none", USUAL);

        assertThat(second).isNotEqualTo(first);
        assertThat(grade("unclear", "none", USUAL)).isEqualTo(second);
        try (Store store = Store.open(out)) {
            assertThat(new ReceiptResultStore(store, content, "none", USUAL, Optional.of("0"))
                            .finished(GradingTask.of("ana", LessonId.of("zookeeper/tree"), "unclear", 7)))
                    .isEmpty();
        }
    }

    @Test
    void rejudgingRepeatsTheFailuresOfAnotherVersionAndKeepsItsPasses() throws Exception {
        AttemptResult passed = grade("right", "none", USUAL);
        AttemptResult failed = grade("wrong", "none", USUAL);
        GradingTask right = GradingTask.of("ana", LessonId.of("zookeeper/tree"), "right", 7);
        GradingTask wrong = GradingTask.of("ana", LessonId.of("zookeeper/tree"), "wrong", 7);

        try (Store store = Store.open(out)) {
            ReceiptResultStore same = new ReceiptResultStore(store, content, "none", USUAL, Optional.of("0"));
            ReceiptResultStore later = new ReceiptResultStore(store, content, "none", USUAL, Optional.of("1"));

            assertThat(same.finished(wrong)).contains(failed);
            assertThat(later.finished(wrong)).isEmpty();
            assertThat(later.finished(right)).contains(passed);
        }
    }

    @Test
    void whoIsAskedToLookFindsWhatWasSeenAlthoughNobodyCouldTell() throws Exception {
        Receipt receipt = receiptOf(grade("doubtful", "none", USUAL));

        assertThat(receipt.result().verdict()).isEqualTo(Outcome.UNKNOWN);
        assertThat(receipt.result().trouble()).contains("The machine was too busy.");
        assertThat(receipt.result().checks()).isEmpty();
        assertThat(receipt.history()).isPresent();
        assertThat(receipt.folder().resolve("logs/zk1.log")).hasContent("INFO all is well");
    }

    @Test
    void whatAFirstTryFoundIsKeptBesideTheSecond() throws Exception {
        for (String text : List.of("unclear-once", "doubtful-once")) {
            Receipt receipt = receiptOf(grade(text, "none", USUAL));
            Path first = receipt.folder().resolve("other-try");

            assertThat(receipt.result().verdict()).isEqualTo(Outcome.PASS);
            assertThat(ResultJson.read(Files.readString(first.resolve("result.json"))))
                    .satisfies(result -> assertThat(result.verdict()).isEqualTo(Outcome.UNKNOWN))
                    .satisfies(result -> assertThat(result.again()).isFalse());
            assertThat(first.resolve("history.jsonl")).isNotEmptyFile();
            assertThat(first.resolve("logs/zk1.log")).isNotEmptyFile();
        }
    }

    @Test
    void aSecondTryThatKnewLessIsKeptBesideTheFirst() throws Exception {
        Receipt receipt = receiptOf(grade("partly-unclear", "none", USUAL));

        assertThat(receipt.result().again()).isFalse();
        assertThat(ResultJson.read(Files.readString(receipt.folder().resolve("other-try/result.json")))
                        .again())
                .isTrue();
    }

    @Test
    void anAttemptThatNeededOneTryHasNoOther() throws Exception {
        assertThat(receiptOf(grade("right", "none", USUAL)).folder().resolve("other-try"))
                .doesNotExist();
    }

    @Test
    void whatWasJudgedUnderAnotherTimeLimitOrTrustIsJudgedAgainAndNothingElse() throws Exception {
        AttemptResult first = grade("wrong", "none", USUAL);
        assertThat(grade("wrong", "none", USUAL)).isEqualTo(first);
        assertThat(pretended.examined).hasSize(1);

        assertThat(grade("wrong", "none", USUAL.multipliedBy(2))).isNotEqualTo(first);
        assertThat(grade("wrong", "container", USUAL)).isNotEqualTo(first);
        assertThat(pretended.examined).hasSize(3);

        assertThat(grade("wrong", "none", USUAL)).isEqualTo(first);
        assertThat(pretended.examined).hasSize(3);
    }

    @Test
    void anEarlierVerdictDoesNotSpeakForALaterOneWhoseReceiptWasChanged() throws Exception {
        grade("wrong", "none", USUAL);
        AttemptResult last = grade("right", "none", USUAL);
        Files.writeString(receiptOf(last).folder().resolve("note.txt"), "well done");

        try (Store store = Store.open(out)) {
            assertThat(store.markLatest(List.of())).isEmpty();
            assertThat(store.judged("ana", "zookeeper/tree", last.submitted())).isEmpty();
        }
    }

    @Test
    void aTextHasTheVerdictThatARunCameToLast() throws Exception {
        AttemptResult first = grade("wrong", "none", USUAL);
        grade("wrong", "container", USUAL);

        try (Store store = Store.open(out)) {
            store.markLatest(List.of(first));
            assertThat(store.judged("ana", "zookeeper/tree", first.submitted())).contains(first);
        }
    }

    private AttemptResult grade(String text, String sandbox, Duration timeLimit) throws Exception {
        Engine engine = new Engine("0", "3", "4", "3", "processes", sandbox, "17");
        GradingTask task = GradingTask.of("ana", LessonId.of("zookeeper/tree"), text, 7);
        try (Store store = Store.open(out)) {
            return new Grading(
                            new ReceiptResultStore(store, content, sandbox, timeLimit),
                            new Results(content, engine, Clock.systemUTC()),
                            pretended::hire,
                            Duration.ofMinutes(1),
                            pretended)
                    .grade(List.of(task), 1, each -> new WorkList.ClusterKind("one", Integer.MAX_VALUE))
                    .get(0);
        }
    }

    private Receipt receiptOf(AttemptResult result) throws IOException {
        try (Store store = Store.open(out)) {
            assertThat(store.remarks()).isEmpty();
            return store.receipt(result.attempt()).orElseThrow();
        }
    }
}
