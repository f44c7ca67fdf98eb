package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.ProgressSummary;
import quorumbook.repl.workbook.Workbook;

/** The journal was written by commit fddade1e, when the lessons had another order: tree is solved, and sessions is open. */
class ReleasedProgressTest extends AtThePrompt {
    private static final String NOT_OPENED = "Earlier lessons that you have not opened yet: ";
    private static final String SOLVED = "You have already solved this exercise.";

    @BeforeEach
    void resumeFromTheReleasedJournal() throws IOException {
        Path journal = Files.copy(
                HOME.resolve("repl/cli/src/test/resources/released/data/progress.journal"),
                folder.resolve("progress.journal"));
        workbook.close();
        workbook = new Workbook(app, CourseContent.in(HOME), screen, Optional.of(Journal.at(journal)), () -> 1, () -> {
            throw new ClusterException("Moving between lessons needs no servers.");
        });
        dialogue = new PromptConversation(workbook);
        workbook.navigator().resume();
    }

    /** Types /next until another lesson opens, and returns the last page. */
    private String nextLesson() {
        LessonId before = workbook.lesson().id();
        for (int parts = 0; parts < 50 && workbook.lesson().id().equals(before); parts++) {
            dialogue.submit("/next");
        }
        return lastPage();
    }

    private String lastPage() {
        return screen.pages().get(screen.pages().size() - 1).plainText();
    }

    @Test
    void theSameLessonOpensWithTheSameValuesAndWhatWasSolvedStaysSolved() {
        assertThat(workbook.lesson().id()).isEqualTo(LessonId.of("zookeeper/sessions"));
        assertThat(workbook.session().given().seed()).isEqualTo(1181315246L);

        dialogue.submit("/lessons");
        assertThat(lastPage()).contains("solved  tree ", "opened  sessions ", "new  one-shot-watches ");
    }

    @Test
    void nextFollowsTheNewOrderAndNamesALessonThatWasMovedBeforeTheOpenOne() {
        goToTheEndOfTheChapter();

        String note = nextLesson().lines().findFirst().orElseThrow();

        assertThat(workbook.lesson().id()).isEqualTo(LessonId.of("zookeeper/install"));
        assertThat(note).startsWith(NOT_OPENED).contains("one-shot-watches").doesNotContain("tree", "sessions");
    }

    @Test
    void theNoteIsNotRepeatedWithinAChapter() {
        goToTheEndOfTheChapter();
        nextLesson();

        assertThat(nextLesson()).doesNotContain(NOT_OPENED, SOLVED);
    }

    @Test
    void aSolvedExerciseIsAnnouncedAndStaysSolvedWhenItIsSkipped() {
        LessonId tree = LessonId.of("zookeeper/tree");
        workbook.navigator().open(workbook.content().syllabus().previous(tree).orElseThrow());

        assertThat(nextLesson()).startsWith(SOLVED);
        dialogue.submit("/skip");

        assertThat(workbook.lesson().id()).isEqualTo(LessonId.of("zookeeper/node-kinds"));
        assertThat(workbook.progressSummary()
                        .lesson(tree.toString())
                        .orElseThrow()
                        .status())
                .isEqualTo(ProgressSummary.LessonStatus.PASSED);
    }

    @Test
    void aLearnerWhoOpensEveryLessonOfATrackInOrderGetsNoNote() {
        dialogue.submit("/goto from-zookeeper");
        while (workbook.content().syllabus().next(workbook.lesson().id()).isPresent()) {
            assertThat(nextLesson()).doesNotContain(NOT_OPENED, SOLVED);
        }
    }

    private void goToTheEndOfTheChapter() {
        while (!workbook.lesson().id().equals(LessonId.of("zookeeper/persistent-watches"))) {
            assertThat(nextLesson()).doesNotContain(NOT_OPENED);
        }
    }
}
