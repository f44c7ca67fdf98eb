package quorumbook.repl.workbook.quiz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.LessonReader;
import quorumbook.repl.course.CourseContent;

class QuestionProofTest {
    private static final CourseContent BOOK = CourseContent.in(Path.of(System.getProperty("quorumbook.home")));
    private static final LessonId ID = LessonId.of("kafka/min-in-sync");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            recording: requires-all-three   | recording: answer              | there is no wrong answer 'answer'
            fails: one-failure-is-tolerated | fails: single-copy-is-rejected | no recording of requires-all-three fails
            the topic requires 3            | the topic requires 2           | the recorded failure does not contain
            min.insync.replicas=3           | min.insync.replicas=4          | does not have this code
            compare answer-by-code          | compare two-replicas           | there is no right answer
            """)
    void aLessonThatDisagreesWithItsAnswersIsReported(String right, String wrong, String problem, @TempDir Path folder)
            throws IOException {
        LessonReader reader = new LessonReader(folder);
        Files.createDirectories(folder.resolve(ID.track()));
        Files.writeString(
                reader.file(ID), Files.readString(BOOK.lesson(ID).source()).replace(right, wrong));

        assertThat(QuestionProof.problems(reader.read(ID), RecordedAnswers.of(BOOK, ID)))
                .singleElement()
                .asString()
                .startsWith(reader.file(ID) + ":")
                .contains(problem);
    }
}
