package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.cluster.Folders;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.input.SubmittedProgram;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.ProgressSummary;
import quorumbook.repl.workbook.Workbook;

/**
 * Commits bc2cf47a and 23eb7738 wrote these data folders and hand-ins. Never regenerate them: users have such files. Each program
 * needs the helper {@code utf8}, which was defined in another lesson.
 */
@Tag("ci")
class ReleasedProgramIT extends AtThePrompt {
    private static final Path RELEASED = HOME.resolve("repl/cli/src/test/resources/released/bc2cf47a");
    private static final Path SEVENTH = RELEASED.resolveSibling("23eb7738");
    private static final LessonId CLIENT = LessonId.of("zookeeper/java-client");

    @Test
    void theProgramOpensUnchangedWithItsHelpersAndItsExtendedPass() throws Exception {
        Folders.copy(RELEASED.resolve("data"), folder.resolve("data"));
        Journal journal = Journal.at(folder.resolve("data/progress.journal"));
        assertThat(ProgressSummary.of(journal.read()).hasPassedExtended(CLIENT.toString()))
                .isTrue();
        workbook.close();
        workbook = new Workbook(app, CourseContent.in(HOME), screen, Optional.of(journal), () -> 1, app::clusters);
        workbook.navigator().open(CLIENT);

        new PromptConversation(workbook).submitAll("twice(apples)\n/check");

        assertThat(screen.text()).contains("==> 6", "Solved");
        assertThat(SubmittedProgram.of(workbook.lesson().submission()).helpers())
                .contains("byte[] utf8(");
        for (String name : List.of("java-client.jsh", "java-client.1.jsh")) {
            String file = "data/programs/zookeeper/" + name;
            assertThat(folder.resolve(file)).hasSameBinaryContentAs(RELEASED.resolve(file));
        }
    }

    @Test
    void aProgramThatWasTypedInPartsOpensUnchanged() throws Exception {
        Folders.copy(SEVENTH.resolve("data"), folder.resolve("data"));
        // The workbook would try to reach the class.
        Files.delete(folder.resolve("data/classes.json"));
        Journal journal = Journal.at(folder.resolve("data/progress.journal"));
        workbook.close();
        workbook = new Workbook(app, CourseContent.in(HOME), screen, Optional.of(journal), () -> 1, app::clusters);
        workbook.navigator().open(LessonId.of("zookeeper/sync"));

        new PromptConversation(workbook).submitAll("/check");

        assertThat(screen.text()).contains("Your program passed all");
        String file = "data/programs/zookeeper/sync.jsh";
        assertThat(folder.resolve(file)).hasSameBinaryContentAs(SEVENTH.resolve(file));
    }

    /** The hand-in of {@code tree} has a typo and Java, and that of {@code on-disk} fits only its draw. */
    @ParameterizedTest
    @CsvSource({"zookeeper/tree, 332399681", "zookeeper/on-disk, 1215891546"})
    void aTypedHandInStillPasses(String exercise, long draw) throws Exception {
        String handIn = Files.readString(SEVENTH.resolve("classroom/submissions/Ana/" + exercise + ".jsh"));
        try (SubmissionRunner runner = SubmissionRunner.withoutSandbox(app, workbook.content())) {
            RunEvidence evidence = runner.runOnce(GradingTask.of("ana", LessonId.of(exercise), handIn, draw));

            assertThat(evidence.report().isSolved()).as(evidence.transcript()).isTrue();
        }
    }

    @Test
    void aGraderRunsEverySectionOfTheHandIn() throws Exception {
        String handIn = Files.readString(RELEASED.resolve("class/ana/zookeeper/java-client.jsh"));
        try (SubmissionRunner runner = SubmissionRunner.withoutSandbox(app, workbook.content())) {
            RunEvidence evidence = runner.runOnce(GradingTask.of("ana", CLIENT, handIn, 1));

            assertThat(evidence.transcript()).contains("Created /scratch");
            assertThat(evidence.report().isSolved()).as(evidence.transcript()).isTrue();
        }
    }
}
