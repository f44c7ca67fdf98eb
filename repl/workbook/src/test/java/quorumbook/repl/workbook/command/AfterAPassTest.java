package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Question;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.IdePasses;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Quizzes;
import quorumbook.repl.workbook.Workbook;

/** /compare, /quiz and /review, none of which may need a server. */
class AfterAPassTest extends AtThePrompt {
    private static final LessonId WATCHES = LessonId.of("zookeeper/one-shot-watches");
    private static final Instant TODAY = Instant.parse("2030-01-01T12:00:00Z");

    private Journal journal() {
        return Journal.at(folder.resolve("progress.journal"));
    }

    private void solve(LessonId id) throws IOException {
        journal().append(new Journal.Entry(Instant.now(), "checked", id.toString(), "pass in the IDE"));
    }

    /** Starts the workbook again, with a learner who will give these answers. */
    private CapturingScreen start(Path home, int daysLater, String... answers) {
        CapturingScreen attended = new CapturingScreen(answers);
        workbook.close();
        workbook = new Workbook(app, CourseContent.in(home), attended, Optional.of(journal()), () -> 1, () -> {
            throw new ClusterException("No servers.");
        });
        workbook.useReviewClock(Clock.fixed(TODAY.plus(Duration.ofDays(daysLater)), ZoneOffset.UTC));
        dialogue = new PromptConversation(workbook);
        workbook.navigator().resume();
        return attended;
    }

    @Test
    void progressMarksOnlyAPassOfTheExtendedCheck() throws IOException {
        solve(WATCHES);
        journal().append(new Journal.Entry(TODAY, "extended", WATCHES.toString(), "fail"));
        CapturingScreen shown = start(HOME, 0);

        dialogue.submit("/progress");
        assertThat(shown.text()).containsPattern("one-shot-watches +solved +1");

        journal().append(new Journal.Entry(TODAY, "extended", WATCHES.toString(), "pass"));
        dialogue.submit("/progress");
        assertThat(shown.text()).containsPattern("one-shot-watches +solved \\+ extended +1");
    }

    @Test
    void submitHandsInThePassOfAnIdeAndNamesAPassThatHasNoSource() throws IOException {
        CapturingScreen shown = start(HOME, 0);
        dialogue.submit("/goto one-shot");
        workbook.session().recordInput("zk ls /");
        workbook.session().inputEnded();
        solve(WATCHES);
        Lab lock = Catalogue.of(LabId.of("zookeeper/lock"));
        IdePasses.record(journal(), lock, 7, "//// file Old.java\nclass Old {}\n//// end of files\n");
        IdePasses.record(journal(), lock, 7, "//// file Lock.java\nclass Lock {}\n//// end of files\n");
        Path submission = folder.resolve("submission");

        assertThat(dialogue.submit("/submit " + submission)).isEqualTo(InputResult.FAILED);

        assertThat(submission.resolve("zookeeper/lock.jsh")).hasContent("""
                // zookeeper/lock
                // /answer opened: no
                //// file Lock.java
                class Lock {}
                //// end of files
                // /check: passed
                """);
        assertThat(folder.resolve("solutions/zookeeper/lock.1.jsh")).doesNotExist();
        assertThat(submission.resolve(WATCHES + ".jsh")).doesNotExist();
        assertThat(shown.text()).contains("the code that passed was not saved: " + WATCHES, "--replace");

        assertThat(dialogue.submit("/submit --replace " + submission)).isEqualTo(InputResult.DONE);
        assertThat(submission.resolve(WATCHES + ".jsh")).exists();
    }

    @Test
    void submitNamesASolutionThatAFileOfTheLearnerKeepsOutOfTheFolder() throws IOException {
        IdePasses.record(journal(), Catalogue.of(LabId.of("zookeeper/lock")), 7, "int a;");
        Path own =
                Files.createDirectories(folder.resolve("submission/zookeeper")).resolve("lock.java");
        Files.writeString(own, "class Lock {}");
        CapturingScreen shown = start(HOME, 0);

        dialogue.submit("/submit " + folder.resolve("submission"));

        assertThat(shown.text())
                .contains("Your solution of zookeeper/lock is not written, because the folder has " + own);
    }

    @Test
    void aMisspeltExtendedCheckIsNotTakenForTheOrdinaryOne() {
        assertThat(dialogue.submit("/check extnded")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("does not take \"extnded\"");
    }

    @Test
    void anUnsolvedExerciseGivesNothingAway() {
        CapturingScreen shown = start(HOME, 0, "1");

        assertThat(dialogue.submit("/quiz one-shot")).isEqualTo(InputResult.FAILED);
        assertThat(dialogue.submit("/compare one-shot")).isEqualTo(InputResult.FAILED);
        assertThat(shown.text()).doesNotContain("getData");
    }

    @Test
    void resumingASolvedLessonSaysSoAndOffersTheNextPart() throws IOException {
        start(HOME, 0);
        assertThat(workbook.navigator().visit(WATCHES, OptionalInt.empty()).plainText())
                .doesNotContain("already solved");
        solve(WATCHES);
        CapturingScreen shown = start(HOME, 0);

        assertThat(workbook.navigator().resume().plainText()).startsWith("You have already solved");
        assertThat(dialogue.suggestedInput()).contains("/next");

        dialogue.submit("/goto one-shot");
        assertThat(shown.text()).contains("You have already solved");
        assertThat(dialogue.suggestedInput()).get().isNotEqualTo("/next");
    }

    @ParameterizedTest
    @CsvSource({"１, A", "2, B", "b, B", "Ｃ., C"})
    void theChosenOptionIsStoredAndExplainedWithTheRecordedFailure(String typed, String label) throws IOException {
        solve(WATCHES);
        CapturingScreen shown = start(HOME, 0, "9", "z", "", typed, "q");

        dialogue.submit("/quiz one-shot");

        List<Question.Option> options =
                workbook.quizzes().of(WATCHES).get(0).question().options();
        Question.Option chosen = options.stream()
                .filter(option -> shown.text().contains(label + ". " + option.text()))
                .findFirst()
                .orElseThrow();
        assertThat(shown.text())
                .contains(chosen.explanation(), options.get(0).explanation(), "another client sets a new value")
                .doesNotContain("Question 2", "/timeline");
        assertThat(journal().read())
                .last()
                .isEqualTo(new Journal.Entry(
                        TODAY,
                        "quiz",
                        WATCHES.toString(),
                        "%s gap-between-requests %d %s"
                                .formatted(
                                        WATCHES, options.indexOf(chosen) + 1, chosen.isRight() ? "right" : "wrong")));
    }

    @Test
    void aMissedQuestionIsDueFirstAfterARestart() throws IOException {
        solve(WATCHES);
        start(HOME, 0);
        List<Quizzes.Item> items = workbook.quizzes().of(WATCHES);
        workbook.quizzes().answer(items.get(0), 0);
        workbook.quizzes().answer(items.get(2), 1);
        assertThat(workbook.quizzes().reminder().isEmpty()).isTrue();

        CapturingScreen shown = start(HOME, 1, "1");
        assertThat(workbook.quizzes().reminder().plainText()).startsWith("1 question is due");
        dialogue.submitAll("/review\n/review");

        assertThat(shown.text())
                .contains("Question 1 of 1", "counted 37", "No question is due.", "/quiz one-shot-watches has");
    }

    @Test
    void aCommandEndsTheRoundAndRuns() throws IOException {
        solve(WATCHES);
        start(HOME, 0, "/exit");

        assertThat(dialogue.submit("/quiz one-shot")).isEqualTo(InputResult.LEAVE);
    }

    @Test
    void aQuestionThatTheCourseNoLongerHasIsNotDue() throws IOException {
        for (String words : List.of(WATCHES + " gone 1 wrong", "gone/lesson why 1 wrong", "damaged")) {
            journal().append(new Journal.Entry(TODAY, "quiz", "", words));
        }
        start(HOME, 9);

        assertThat(workbook.quizzes().due()).isEmpty();
    }

    @Test
    void compareShowsTwoOtherSolutionsAndSaysWhatItLacks() throws IOException {
        solve(WATCHES);
        CapturingScreen shown = start(HOME, 0);
        workbook.solutions().save(WATCHES, "// zookeeper/one-shot-watches\nvoid follow(String mine) {}\n");

        dialogue.submit("/compare one-shot");

        assertThat(shown.text())
                .contains("String mine", "Choose a blocking loop", "events.take()", "Choose callbacks")
                .contains("No history of your pass", "--all shows")
                .doesNotContain("// zookeeper/", "addWatch");
    }

    @Test
    void compareShowsOnlyTheVersionThatPassed() throws IOException {
        solve(WATCHES);
        CapturingScreen shown = start(HOME, 0);
        workbook.solutions().save(WATCHES, """
                // header
                void follow(String broken) {}
                int helper() { return 1; }
                void follow(String mine) {
                    helper();
                }
                """);

        dialogue.submit("/compare one-shot");

        assertThat(shown.text()).contains("int helper()", "String mine").doesNotContain("String broken");
    }

    @Test
    void compareKeepsTheOtherCausesOfADrillSecret() throws IOException {
        LessonId drill = LessonId.of("zookeeper/missing-server");
        solve(drill);
        CapturingScreen shown = start(HOME, 0);
        workbook.solutions().save(drill, "// cause: wrong-id\n/start zk3\n");

        dialogue.submit("/compare missing-server --all");

        assertThat(shown.text()).contains("(answer-wrong-id)").doesNotContain("(answer)", "moved-log-folder");
    }

    @Test
    void withoutTheAnswersThereAreStillQuestionsAndAdvice() throws IOException {
        Path student = Files.createDirectory(folder.resolve("student"));
        Files.createDirectories(student.resolve("lessons/zookeeper"));
        Files.createDirectories(student.resolve("lessons/welcome"));
        for (String file :
                List.of("syllabus.yaml", WATCHES + ".md", workbook.lesson().id() + ".md")) {
            Files.copy(HOME.resolve("lessons/" + file), student.resolve("lessons/" + file));
        }
        solve(WATCHES);
        CapturingScreen shown = start(student, 0, "1");

        dialogue.submitAll("/quiz one-shot\n/compare one-shot");

        assertThat(shown.text())
                .contains("On real servers, this check fails: a write", "Choose callbacks", "does not show the code")
                .doesNotContain("void follow");
    }

    @Test
    void compareLeavesOutExamplesAndFailedLines() throws IOException {
        LessonId tree = LessonId.of("zookeeper/tree");
        solve(tree);
        CapturingScreen shown = start(HOME, 0);
        workbook.solutions().save(tree, """
                zk create /harbour
                // failed at the prompt
                zk create /no/parent
                zk create ${shop}/mine
                """);
        dialogue.submit("/compare tree");
        assertThat(shown.text()).contains("zk create ${shop}/mine").doesNotContain("/harbour", "/no/parent");
    }
}
