package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Report;
import quorumbook.labs.history.History;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.Measurements;
import quorumbook.repl.attempt.command.NextSteps;
import quorumbook.repl.attempt.command.ScreenVerdict;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.rubric.DeclaredChecks;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.timeline.SummaryPage;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.proof.Answer;

/**
 * Replays the recordings in every language. The lists go to {@code target/translations}. The pseudo
 * language translates every extracted text, so English that is left in it needs a change in the code, or a new recording.
 */
class TranslationsTest {
    private static final Pattern ENGLISH =
            Pattern.compile("(?<![\\w/.$-])(?!zk )[A-Za-z][a-z']*( [a-z']+(?![\\w(=-]))+");
    private static final Results RESULTS =
            new Results(Answers.BOOK, new Engine("0", "3", "4", "3", "processes", "none", "17"), Clock.systemUTC());
    private static List<Translator> translators;

    @BeforeAll
    static void extract() throws IOException {
        Map<String, String> pseudo = new HashMap<>();
        CataloguesTest.english()
                .values()
                .forEach(texts -> texts.stream()
                        .filter(text -> !text.isAnswer())
                        .forEach(text -> pseudo.put(
                                text.english(), text.english().replaceAll("(?<!\\$\\{)\\b[A-Za-z]+", "文字"))));
        translators = Stream.concat(
                        CataloguesTest.TAGS.stream().map(Answers.BOOK.languages()::load),
                        Stream.of(new Translator("pseudo", pseudo, Map.of())))
                .toList();
    }

    @Test
    void aTranslatedLessonHasTheSameRunnableBlocksAndValues() {
        for (LessonId id : Answers.BOOK.syllabus().lessons()) {
            Lesson lesson = Answers.BOOK.lesson(id);
            for (Translator translator : translators) {
                assertThat(translator.lesson(lesson).runs()).isEqualTo(lesson.runs());
                assertThat(translator.lesson(lesson).placeholders()).isEqualTo(lesson.placeholders());
            }
        }
    }

    @Test
    void everyRecordingHasTheSameResultsAndPointsInEveryLanguage() throws IOException {
        Map<String, List<String>> left = new HashMap<>();
        List<Answer> answers = Answers.sample();
        for (Answer answer : answers) {
            History history = Answers.recording(answer).run().history();
            Scored expected = score(answer, Report.of(answer.lab(), history));
            for (Translator translator : translators) {
                try (Translator.Scope ignored = translator.selectForThread()) {
                    Report report = Report.of(answer.lab(), history);
                    Scored actual = score(answer, report);
                    assertThat(actual.result().checks())
                            .as(answer.id())
                            .isEqualTo(expected.result().checks());
                    assertThat(actual.points()).as(answer.id()).isEqualTo(expected.points());
                    List<String> pages = left.computeIfAbsent(translator.language(), any -> new ArrayList<>());
                    if (!answer.isRight()) {
                        englishOn(report).ifPresent(phrases -> pages.add(answer.id() + ": " + phrases));
                    }
                }
            }
        }
        long wrong = answers.stream().filter(answer -> !answer.isRight()).count();
        for (Map.Entry<String, List<String>> each : left.entrySet()) {
            AtomicFiles.write(
                    CataloguesTest.LISTS.resolve(each.getKey() + "-english-left.txt"),
                    "%d of %d pages have English phrases.\n%s\n"
                            .formatted(each.getValue().size(), wrong, String.join("\n", each.getValue())));
        }
    }

    /** A catalogue shows no sentence as it is put together, so this also writes the lines for a translator to read. */
    @Test
    void noPageHasAnUnfilledPlaceholder() throws IOException {
        for (String language : CataloguesTest.TAGS) {
            Set<String> seen = new HashSet<>();
            List<String> lines = new ArrayList<>();
            try (Translator.Scope ignored =
                    Answers.BOOK.languages().load(language).selectForThread()) {
                for (Answer answer : Answers.sample()) {
                    lines.add("# " + answer.id());
                    pages(answer)
                            .flatMap(String::lines)
                            .map(String::strip)
                            .filter(line -> seen.add(withoutValues(line)))
                            .forEach(lines::add);
                }
            }
            AtomicFiles.write(CataloguesTest.LISTS.resolve(language + "-lines.txt"), String.join("\n", lines));
            assertThat(lines)
                    .filteredOn(Pattern.compile("\\{\\d}").asPredicate())
                    .isEmpty();
        }
    }

    /** The measurements, the verdict, the timeline and the failure's page. */
    private static Stream<String> pages(Answer answer) throws IOException {
        Report report = Report.of(answer.lab(), Answers.recording(answer).run().history());
        Stream<Page> atPrompt = Stream.of(
                Measurements.of(answer.lab(), report),
                Verdicts.page(report),
                ScreenVerdict.of(report, any -> List.of(), NextSteps.DEFAULT, Page.empty()),
                SummaryPage.of(Timeline.of(report.history(), List.of())));
        return Stream.concat(
                atPrompt.map(Page::translatedText),
                FailurePage.of(report, List.of()).stream()
                        .map(page -> page.fragment().replaceAll("<[^>]*>", "\n")));
    }

    /** Lines that differ only in their numbers, paths and layout count as one. */
    private static String withoutValues(String line) {
        return line.replaceAll("/[\\w/.-]+|[\\w-]*\\d[\\w-]*|\\P{L}", "");
    }

    private static Optional<String> englishOn(Report report) {
        String page = new PageWriter(DisplayMode.plain()).text(Verdicts.page(report), DisplayMode.PROSE_COLUMNS);
        return ENGLISH.matcher(page)
                .results()
                .map(MatchResult::group)
                .distinct()
                .reduce((one, other) -> one + " | " + other);
    }

    private static Scored score(Answer answer, Report report) {
        AttemptResult result = RESULTS.judged(
                GradingTask.of(answer.name(), answer.exercise(), answer.text(), answer.seed()),
                new RunEvidence(
                        report, "", new TreeMap<>(), List.of(), List.of(), Duration.ZERO, StageTimes.empty(), Map.of()),
                false);
        DeclaredChecks declared = DeclaredChecks.of(answer.lab());
        return Rubric.defaults(Map.of(result.exercise(), declared)).scored(result);
    }
}
