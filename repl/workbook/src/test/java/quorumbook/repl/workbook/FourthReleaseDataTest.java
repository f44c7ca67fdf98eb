package quorumbook.repl.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.HistoryFile;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Question;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.site.SiteFolder;
import quorumbook.repl.site.data.FailureExample;
import quorumbook.repl.site.data.LessonData;
import quorumbook.repl.workbook.program.Starter;
import quorumbook.repl.workbook.quiz.QuestionProof;
import quorumbook.repl.workbook.quiz.QuizAnswer;
import quorumbook.repl.workbook.quiz.RecordedAnswers;

/** The files in {@code released/ee59c045/} were written by that commit. Never regenerate them: users have such files. */
class FourthReleaseDataTest {
    private static final Path HOME = Path.of(System.getProperty("quorumbook.home"));
    private static final Path RELEASED = HOME.resolve("repl/cli/src/test/resources/released/ee59c045");
    private static final LessonId WRITE = LessonId.of("shop/sign-write");
    private static final LessonId RETRY = LessonId.of("shop/sign-retry");

    @TempDir
    Path temporary;

    @Test
    void theCourseHasItsStagesQuestionsAndSiteData() {
        CourseContent content = CourseContent.of(
                new Places(HOME, temporary.resolve("data"), temporary.resolve("state")),
                Optional.of(RELEASED.resolve("course")));
        Lesson write = content.lesson(WRITE);
        Lesson retry = content.lesson(RETRY);

        assertThat(content.stageBefore(RETRY)).contains(WRITE);
        assertThat(write.questions()).extracting(Question::id).containsExactly("any-version");
        assertThat(write.answerNotes()).hasSize(1);
        assertThat(retry.questions().get(0).recording())
                .contains(new Question.RecordedFailure("does-not-retry", "retries", "ConnectionLoss"));
        assertThat(QuestionProof.problems(retry, RecordedAnswers.of(content, RETRY)))
                .isEmpty();

        LessonData data = new LessonData(write);
        assertThat(data.outputs().validFor(write))
                .singleElement()
                .satisfies(example -> assertThat(example.outputIn("en")).contains("[]"));
        assertThat(data.demo().orElseThrow().events()).isNotEmpty().noneMatch(Event.Unread.class::isInstance);
        assertThat(new FailureExample(content, new LessonData(retry))
                        .shown()
                        .orElseThrow()
                        .page()
                        .document())
                .contains("zk.setData(shop");
    }

    @Test
    void theJournalHasThePassAndTheQuizAnswer() throws IOException {
        ProgressSummary progressSummary = ProgressSummary.of(
                Journal.at(copy("data").resolve("progress.journal")).read());

        assertThat(progressSummary.lesson(WRITE.toString()).orElseThrow().status())
                .isEqualTo(ProgressSummary.LessonStatus.PASSED);
        assertThat(progressSummary.latestLesson()).contains(RETRY.toString());
        assertThat(progressSummary.quizAnswers())
                .extracting(QuizAnswer::lesson, QuizAnswer::question, QuizAnswer::option, QuizAnswer::isRight)
                .containsExactly(tuple(WRITE, "any-version", 2, false));
    }

    @Test
    void theCopyOfAnOpenedFileIsRead() throws IOException {
        Journal journal = Journal.at(copy("data").resolve("progress.journal"));
        Places places = new Places(HOME, temporary.resolve("data"), temporary.resolve("state"));
        CourseContent content = CourseContent.of(places, Optional.of(RELEASED.resolve("course")));

        try (AppContext app = AppContext.begin(places, RuntimeChoice.PROCESSES);
                Workbook workbook = new Workbook(
                        app, content, new CapturingScreen(), Optional.of(journal), () -> 1, app::clusters)) {
            assertThat(Starter.withoutTask(
                            workbook.programs().file(WRITE).orElseThrow().read().text()))
                    .startsWith("// The sign of the shop.\n\nvoid show(");
        }
    }

    @Test
    void aLaterSiteDeletesThePagesThatTheListNames() throws IOException {
        Path site = copy("site");
        Path page = site.resolve("lessons/shop/sign-write.html");
        Files.createDirectories(page.getParent());
        Files.writeString(page, "old");
        Files.writeString(site.resolve("index.html"), "old");

        new SiteFolder(site).write(Map.of("index.html", "new"));

        assertThat(page).doesNotExist();
        assertThat(site.resolve("index.html")).hasContent("new");
    }

    @Test
    void everyDiagnosticEventIsUnderstood() throws IOException {
        assertThat(events("retries-three-times"))
                .contains(Event.WritesSeen.class, Event.ClientCreated.class, Event.ClientCalled.class)
                .doesNotContain(Event.Unread.class);
        assertThat(events("misses-a-notify-before-its-wait"))
                .contains(Event.WritesSeen.class, Event.ClientCalled.class, Event.ThreadSeen.class)
                .doesNotContain(Event.Unread.class);
    }

    private static List<Class<?>> events(String answer) throws IOException {
        Path recording = RELEASED.resolve("recordings/" + answer + ".recording.gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(recording))) {
            HistoryFile.Kept kept = HistoryFile.parse(answer, new String(in.readAllBytes(), UTF_8).split("\n", 2)[1]);
            assertThat(kept.complaints()).isEmpty();
            return kept.history().events().stream()
                    .<Class<?>>map(Event::getClass)
                    .toList();
        }
    }

    /** Opening a folder may write to it. */
    private Path copy(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(RELEASED.resolve(folder))) {
            for (Path file : files.toList()) {
                Files.copy(file, temporary.resolve(RELEASED.relativize(file)));
            }
        }
        return temporary.resolve(folder);
    }
}
