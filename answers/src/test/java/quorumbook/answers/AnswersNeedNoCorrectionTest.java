package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.NormalizedText;

/** A recording is tied to an answer's text, so it cannot show that the reader has begun to change that text. */
class AnswersNeedNoCorrectionTest {
    @Test
    void theReaderChangesNoAnswerAndNoStarterFile() throws IOException {
        List<Path> files;
        try (Stream<Path> answers = Files.walk(Answers.FOLDER);
                Stream<Path> lessons = Files.walk(Answers.HOME.resolve("lessons"))) {
            files = Stream.concat(answers, lessons)
                    .filter(file -> file.toString().endsWith(".jsh"))
                    .toList();
        }

        assertThat(files).isNotEmpty();
        for (Path file : files) {
            String text = SavedText.read(file);
            assertThat(NormalizedText.of(text).text().lines())
                    .as(file.toString())
                    .containsExactlyElementsOf(text.lines().toList());
        }
    }
}
