package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import quorumbook.labs.Lab;
import quorumbook.labs.kit.Project;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.site.data.LessonData;

/** Measures the English lessons in a terminal of 80 by 24. */
class LessonHeightsTest {
    private static final CourseContent BOOK = CourseContent.in(Path.of(System.getProperty("quorumbook.home")));
    private static final PageWriter TERMINAL = new PageWriter(
            new DisplayMode(DisplayMode.Colours.ON, DisplayMode.Symbols.GLYPHS, DisplayMode.Redrawing.IN_PLACE));
    private static final int SCREEN = 23;

    static List<LessonId> lessons() {
        return BOOK.syllabus().lessons();
    }

    @ParameterizedTest
    @MethodSource("lessons")
    void aTaskTakesOneScreenAStageTwoAndAPartAtMostFour(LessonId id) {
        Lesson lesson = BOOK.lesson(id);
        // The recorded values are the same on every machine, unlike a lab's folder.
        Reading reading = new Reading(lesson, new LessonData(lesson).outputs().values(), 0);
        Optional<Lab> lab = BOOK.lab(id);

        if (lab.isPresent()) {
            int screens = lab.flatMap(Project::containing).isPresent() ? 2 : 1;
            assertThat(height(reading.task())).as("rows of the task").isLessThanOrEqualTo(screens * SCREEN);
        }
        do {
            assertThat(height(reading.page()))
                    .as("rows of part %d", reading.step() + 1)
                    .isLessThanOrEqualTo(4 * SCREEN);
            assertThat(reading.page().plainText()).doesNotContain("## Details of the check");
        } while (reading.move(1));
    }

    private static int height(Page page) {
        return TERMINAL.rows(page, 80).size();
    }
}
