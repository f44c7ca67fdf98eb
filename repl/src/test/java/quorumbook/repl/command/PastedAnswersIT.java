package quorumbook.repl.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.lessons.LessonId;
import quorumbook.repl.desk.Book;
import quorumbook.repl.desk.Conversation.Turn;
import quorumbook.repl.desk.Desk;
import quorumbook.repl.desk.Languages;

/** A right answer passes when it is pasted, and so does the file that {@code /submit} then writes. */
@Tag("smoke")
class PastedAnswersIT extends AtADesk {
    static List<String> answers() throws IOException {
        List<String> answers = new ArrayList<>();
        for (String exercise : List.of("zookeeper/tree", "zookeeper/node-kinds", "zookeeper/compare-and-set")) {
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
    @MethodSource("answers")
    void passesAsAPasteAndAsItsSubmission(String answer) throws Exception {
        LessonId exercise = LessonId.of(answer.substring(0, answer.lastIndexOf('/')));
        desk.open(exercise);
        dialogue.submitAll(
                Files.readString(HOME.resolve("answers").resolve(answer)).strip());
        assertSolved(dialogue);
        String submission = Submission.text(desk);

        desk.close();
        desk = new Desk(
                Book.in(HOME), screen, Optional.empty(), () -> 1, program::clusters, Languages.of(program, screen));
        desk.open(exercise);
        Dialogue grading = new Dialogue(desk);
        grading.inputs(submission).forEach(grading::submit);

        assertSolved(grading);
    }

    private void assertSolved(Dialogue prompt) throws InterruptedException {
        // The test checks sooner than a person could, so callbacks of the answer may still be running.
        desk.attempt().bench().expectLateWork();
        assertThat(prompt.submit("/check")).as(screen.text()).isEqualTo(Turn.DONE);
    }
}
