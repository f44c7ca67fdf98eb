package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Workbook;

/** A right answer passes when it is pasted, and so does the file that {@code /submit} then writes. */
class PastedAnswersIT extends AtThePrompt {
    /** Each check of this exercise injects faults and takes seconds, so CI runs one of its answers. */
    private static final String WITH_FAULTS = "zookeeper/compare-and-set";

    private static final String IN_A_CLASS = WITH_FAULTS + "/answer-in-a-class.jsh";

    static Stream<String> quickAnswers() throws IOException {
        return Stream.concat(answers("zookeeper/tree", "zookeeper/node-kinds").stream(), Stream.of(IN_A_CLASS));
    }

    static Stream<String> otherAnswers() throws IOException {
        return answers(WITH_FAULTS).stream().filter(answer -> !answer.equals(IN_A_CLASS));
    }

    private static List<String> answers(String... exercises) throws IOException {
        List<String> answers = new ArrayList<>();
        for (String exercise : exercises) {
            try (Stream<Path> files = Files.list(HOME.resolve("answers").resolve(exercise))) {
                files.map(file -> exercise + "/" + file.getFileName())
                        .filter(name -> name.endsWith(".jsh"))
                        .sorted()
                        .forEach(answers::add);
            }
        }
        return answers;
    }

    @ParameterizedTest
    @MethodSource("quickAnswers")
    void passesAsAPasteAndAsItsSubmission(String answer) throws Exception {
        assertPassesBothWays(answer);
    }

    @ParameterizedTest
    @MethodSource("otherAnswers")
    void everyLayoutOfAProgramPassesBothWays(String answer) throws Exception {
        assertPassesBothWays(answer);
    }

    private void assertPassesBothWays(String answer) throws Exception {
        LessonId exercise = LessonId.of(answer.substring(0, answer.lastIndexOf('/')));
        workbook.navigator().open(exercise);
        dialogue.submitAll(
                Files.readString(HOME.resolve("answers").resolve(answer)).strip());
        assertSolved(dialogue);
        String submission = workbook.lesson().submission();

        workbook.close();
        workbook = Workbook.inMemory(app, CourseContent.in(HOME), screen, () -> 1);
        workbook.navigator().open(exercise);
        PromptConversation grading = new PromptConversation(workbook);
        grading.inputs(submission).forEach(grading::submit);

        assertSolved(grading);
    }

    private void assertSolved(PromptConversation prompt) throws InterruptedException {
        // The test checks sooner than a person could, so callbacks of the answer may still be running.
        workbook.session().attempt().runner().expectLateWork();
        assertThat(prompt.submit("/check")).as(screen.text()).isEqualTo(InputResult.DONE);
    }
}
