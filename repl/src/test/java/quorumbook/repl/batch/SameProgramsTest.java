package quorumbook.repl.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.classroom.Fixtures.BOOK;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

class SameProgramsTest {
    private static final LessonId MULTI = LessonId.of("zookeeper/multi");

    @Test
    void commentsLayoutAndNamesHideNoCopy() {
        String program = BOOK.answer(MULTI).orElseThrow();
        SamePrograms programs = SamePrograms.of(BOOK, MULTI);
        programs.add("ana", program);
        programs.add("ben", "/* mine */ " + program.replace("amount", "getData").replace(";\n", " ; // so\n\n"));
        programs.add("cy", program.replace("- amount", "+ amount"));
        assertThat(programs.groups()).containsExactly(List.of("ana", "ben"));
    }

    @Test
    void startersLessonsAndCommandsAreNobodysOwn() {
        for (LessonId id : BOOK.syllabus().lessons()) {
            String provided = BOOK.starter(id).orElse("")
                    + "\nzk create /a/b c\n".repeat(20)
                    + BOOK.lesson(id).runs().stream().map(run -> run.source()).collect(Collectors.joining("\n"));
            SamePrograms programs = SamePrograms.of(BOOK, id);
            programs.add("ana", provided);
            programs.add("ben", provided);
            assertThat(programs.groups()).as(id.toString()).isEmpty();
        }
    }

    @Test
    void aVeryLongStringOrCommentIsOneToken() {
        SamePrograms programs = SamePrograms.of(BOOK, MULTI);
        List.of("ana", "ben")
                .forEach(name ->
                        programs.add(name, "var s = \"" + "a\\n ".repeat(30_000) + "\"; /*" + "b ".repeat(30_000)));
        assertThat(programs.groups()).isEmpty();
    }
}
