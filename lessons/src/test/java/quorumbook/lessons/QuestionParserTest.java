package quorumbook.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionParserTest {
    private static final String LESSON = """
            ---
            title: T
            ---
            Before.

            ````quiz why
            recording: polls
            fails: waits
            shows: 9 requests

            Why?

            ```java
            poll();
            ```

            - [ ] It
              sleeps.
              > It never
              > does.
            - [x] It asks.
              > Too often.
            ````

            ```compare answer
            Choose it.
            ```

            After.
            """;

    @TempDir
    Path temp;

    private List<Problem> problems(String text) {
        return FolderLint.of(new Folder(temp).tree(text).path());
    }

    @Test
    void questionsAndNotesAreNoPartOfWhatIsRead() {
        Lesson lesson = new Folder(temp).tree(LESSON).readTree();

        assertThat(problems(LESSON)).isEmpty();
        assertThat(lesson.blocks()).containsExactly(new Block.Prose("Before.\n\nAfter.", 4));
        assertThat(lesson.answerNotes()).containsExactly(new AnswerNote("answer", "Choose it.", 25));
        assertThat(lesson.questions()).singleElement().satisfies(question -> {
            assertThat(question.code()).containsExactly("poll();");
            assertThat(question.recording()).contains(new Question.RecordedFailure("polls", "waits", "9 requests"));
            assertThat(question.options())
                    .containsExactly(
                            new Question.Option("It sleeps.", false, "It never does."),
                            new Question.Option("It asks.", true, "Too often."));
        });
    }

    @Test
    void aBrokenQuestionIsNeitherAskedNorShown() {
        Lesson lesson = new Folder(temp).tree(LESSON.replace("[ ]", "[x]")).readTree();

        assertThat(lesson.questions()).isEmpty();
        assertThat(lesson.blocks()).containsExactly(new Block.Prose("Before.\n\nAfter.", 4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [x]            | [ ]                              | 6  | 0 options are marked as right
            - [ ] It       | It                               | 6  | and this one has 1
            > Too often.   | ''                               | 21 | no explanation
            quiz why       | quiz                             | 6  | no valid id
            fails:         | fail:                            | 8  | means nothing in a question
            ````           | ```                              | 6  | the code in this question ends the block
            Why?           | Why ${path}?                     | 6  | has a placeholder
            It asks.       | It asks the server all the time. | 6  | can be guessed
            It asks.       | It sleeps.                       | 6  | the same option twice
            compare answer | compare                          | 25 | needs the name of a right answer
            """)
    void theLintSaysWhatIsWrongAndWhere(String right, String wrong, int line, String message) {
        assertThat(problems(LESSON.replace(right, wrong))).anySatisfy(problem -> {
            assertThat(problem.description()).contains(message);
            assertThat(problem.line()).isEqualTo(line);
        });
    }
}
