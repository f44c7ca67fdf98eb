package quorumbook.repl.workbook.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.input.JavaWords;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.workbook.TaskText;

@Tag("slow")
class StarterTest {
    private static final CourseContent BOOK = CourseContent.in(Path.of(System.getProperty("quorumbook.home")));

    static Stream<LessonId> exercises() {
        return BOOK.syllabus().lessons().stream().filter(BOOK::asksForProgram);
    }

    @ParameterizedTest
    @MethodSource("exercises")
    void aNewFileHasTheTaskAndTheStartersCodeWithin80Columns(LessonId exercise) {
        Starter starter = new Starter(BOOK, exercise, TaskText.FOR_STARTERS);
        String text = starter.withTask(starter.code());

        assertThat(text.lines()).allMatch(line -> Columns.of(line) <= 80);
        assertThat(starter.requiredMethods()).isNotEmpty().hasSameSizeAs(starter.requiredNames());
        assertThat(starter.declarations())
                .filteredOn(each -> each.text().contains("not written yet"))
                .isSubsetOf(starter.requiredMethods());
        assertThat(Starter.withoutTask(text)).isEqualTo(starter.code());
        assertThat(text.lines().takeWhile(line -> line.startsWith("//")))
                .hasSizeGreaterThan(10)
                .noneMatch(line -> line.contains("${") || line.contains("(\"$"));
        assertThat(new JavaWords(text).code())
                .isEqualToIgnoringWhitespace(
                        new JavaWords(BOOK.starter(BOOK.firstStage(exercise)).orElseThrow()).code());
    }
}
