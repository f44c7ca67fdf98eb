package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.Block;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;

class ReadingTest {
    private final Reading reading = new Reading(
            new Lesson(
                    LessonId.of("a/b"),
                    "B",
                    List.of(
                            new Block.Prose("Theory\n\n## Build it\n\nCreate ${root}.", 1),
                            example("zk ls /a"),
                            example("zk ls /b"),
                            new Block.CheckHints("built", List.of("a hint"), 1)),
                    Path.of("")),
            Map.of("root", "/shop"),
            0);

    private static Block example(String line) {
        return new Block.Run(Block.Language.ZK, line, 1);
    }

    @Test
    void examplesAreNotOfferedOnceTheLearnerWorksOnSomethingElse() {
        List.of("/help", "/cluster", "zk create /x").forEach(reading::entered);
        assertThat(reading.offered()).contains("zk ls /a");

        List.of("zk create /y", "zk create /z").forEach(reading::entered);
        assertThat(reading.offered()).contains("/check");
    }

    @Test
    void runningALaterExampleSkipsTheEarlierOne() {
        reading.entered("zk ls /b");
        assertThat(reading.offered()).contains("/check");
    }

    @Test
    void theTaskIsTheSectionBeforeTheChecks() {
        assertThat(reading.task())
                .startsWith("## Build it")
                .contains("Create /shop.")
                .doesNotContain("a hint");
    }

    @Test
    void everyBuiltInTaskBeginsAtYourTurn() {
        Book book = Book.in(Path.of(System.getProperty("quorumbook.home")));

        assertThat(book.syllabus().lessons())
                .filteredOn(id -> book.lab(id).isPresent())
                .isNotEmpty()
                .allSatisfy(id -> assertThat(new Reading(book.lesson(id), Map.of(), 0).task())
                        .startsWith("## Your turn"));
    }
}
