package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.HistoryFile;
import quorumbook.labs.search.Counterexample;
import quorumbook.repl.attempt.CheckProgress;
import quorumbook.repl.attempt.command.Measurements;
import quorumbook.repl.attempt.command.NextSteps;
import quorumbook.repl.attempt.command.ScreenVerdict;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.timeline.CounterexampleText;
import quorumbook.repl.proof.Answer;

/** What {@code /check} shows at the prompt for each recorded wrong answer. */
@Tag("slow")
class OneScreenTest {
    private static final int ROWS = 22;

    /** The name of the checked file, and the address of the failure's page, which may wrap. */
    private static final int ROWS_AROUND = 3;

    @Test
    void failuresFitOneScreenAndKeepTheirCauseWithItsLine() throws IOException {
        List<String> tooLong = new ArrayList<>();
        int failures = 0;
        for (Answer answer : Answers.sample()) {
            if (answer.caughtBy().isPresent()) {
                Report report = withFileNames(answer);
                Page above = new CheckProgress()
                        .compareAndRemember(report, CheckProgress.LastCase.UNKNOWN)
                        .then(Measurements.of(answer.lab(), report));
                Page page = above.then(ScreenVerdict.of(report, any -> List.of(100), NextSteps.DEFAULT, above));
                failures++;
                if (new PageWriter(DisplayMode.plain()).rows(page, 80).size() + ROWS_AROUND > ROWS) {
                    tooLong.add(answer.id());
                }
                assertShowsCause(answer, report, page.plainText());
            }
        }
        assertThat(failures).isPositive();
        assertThat(tooLong).hasSizeLessThanOrEqualTo(failures / 10);
    }

    @Test
    void eachFaultOfASystematicCaseIsOnTheScreenAndOnThePage() throws IOException {
        for (Answer answer : Answers.sample()) {
            if (answer.caughtBy().isPresent()) {
                Report report = withFileNames(answer);
                Page screen = ScreenVerdict.of(report, any -> List.of(100), NextSteps.DEFAULT, Page.empty());
                for (String fault : faultsOfFirstFailure(report)) {
                    assertThat(List.of(screen, Verdicts.page(report)))
                            .as(answer.id())
                            .allSatisfy(page ->
                                    assertThat(page.plainText()).containsIgnoringWhitespaces("!  ... " + fault));
                }
            }
        }
    }

    private static List<String> faultsOfFirstFailure(Report report) {
        return report.judged().stream()
                .map(Report.Judged::verdict)
                .filter(Verdict.Fail.class::isInstance)
                .limit(1)
                .flatMap(fail -> Counterexample.at(report.history(), ((Verdict.Fail) fail).events()).stream())
                .filter(example -> !example.isWalk())
                .flatMap(example -> example.steps().stream())
                .filter(step -> step.kind() == Counterexample.Kind.DISTURBANCE)
                .map(step -> CounterexampleText.translateAndShortenIds(step.text()))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kafka/database-offsets/rolls-back-without-seeking | skipped the record with key ana and value 1000",
                "kafka/dead-letters/swallows-an-error-in-a-retry | >    report(\"permanent error\", pay-p1-3 #2)",
                "kafka/rebalances/commits-before-the-work | ... member 1 is killed during this report",
                "zookeeper/scheduler-take-over/leads-when-its-predecessor-goes | ... the session of master 2 expires",
                "kafka/rebalances/commits-partitions-that-have-moved | ^ member 1 lost p",
                "kafka/rebalances/commits-partitions-that-have-moved | member 1: consume(",
                "kafka/share-groups/rejects-after-any-error | >    acknowledge task-0 reject",
                "zookeeper/missed-events/loses-a-wake-up | in Semaphore.acquire",
                "zookeeper/missed-events/loses-a-wake-up | ^ no getChildren follows",
                "zookeeper/naming/persistent-entries | ^ this znode is persistent",
                "zookeeper/membership/rejoins-after-leaving | joined again after it had left"
            })
    void theFirstScreenNamesTheMistake(String id, String mistake) throws IOException {
        Answer answer = Answers.all().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();

        Page page = ScreenVerdict.of(withFileNames(answer), any -> List.of(100), NextSteps.DEFAULT, Page.empty());

        assertThat(page.plainText()).contains(mistake);
    }

    private static void assertShowsCause(Answer answer, Report report, String text) {
        for (Report.Judged judged : report.judged()) {
            if (judged.verdict() instanceof Verdict.Fail fail) {
                assertThat(text)
                        .as(answer.id())
                        .contains(Verdicts.heading(report, judged))
                        .containsOnlyOnce("\n  actual ");
                Counterexample.at(report.history(), fail.events())
                        .flatMap(Counterexample::cause)
                        .ifPresent(cause -> {
                            assertThat(text).as(answer.id()).containsOnlyOnce("\n>");
                            cause.source()
                                    .filter(line -> !line.text().equals("}"))
                                    .ifPresent(line -> assertThat(text)
                                            .as(answer.id())
                                            .contains(line.text()
                                                    .substring(
                                                            0,
                                                            Math.min(
                                                                    40,
                                                                    line.text().length()))));
                        });
                return;
            }
        }
    }

    /** A recorded answer has no file's name, but a learner's program has. */
    private static Report withFileNames(Answer answer) throws IOException {
        try (InputStream gzip = new GZIPInputStream(Files.newInputStream(answer.recordingFile()))) {
            String history = new String(gzip.readAllBytes(), UTF_8)
                    .split("\n", 2)[1].replace(
                            "\"file\":\"\"",
                            "\"file\":\"%s.jsh\"".formatted(answer.exercise().name()));
            return Report.of(
                    answer.lab(), HistoryFile.parse(answer.id(), history).history());
        }
    }
}
