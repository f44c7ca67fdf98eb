package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.testing.Checkout.BOOK;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.report.Handmade;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.store.Store;

class SameProgramsTest {
    private static final LessonId MULTI = LessonId.of("zookeeper/multi");

    @Test
    void commentsLayoutAndNamesHideNoCopy() {
        String program = BOOK.answer(MULTI).orElseThrow();
        SamePrograms programs = SamePrograms.of(BOOK, MULTI, List.of());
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
            SamePrograms programs = SamePrograms.of(BOOK, id, List.of());
            programs.add("ana", provided);
            programs.add("ben", provided);
            assertThat(programs.groups()).as(id.toString()).isEmpty();
            assertThat(programs.publishedIn(provided)).as(id.toString()).isEmpty();
        }
    }

    @Test
    void equalWorkWithDifferentPointsIsFound(@TempDir Path out) throws IOException {
        String work = "/predict size 7\nzk create /a\nint next() { return a - b; }\n";
        Map<AttemptResult, String> texts = Map.of(
                result("ana").pass("one").done(),
                work,
                failed("ben"),
                "// Mine.\n# Also mine.\n" + work.replace("{ ", "{\n").replace("\n", "\r\n"),
                failed("other-prediction"),
                work.replace("7", "8"),
                failed("same-points"),
                work.replace("7", "8"),
                failed("other-variables"),
                work.replace("a - b", "b - a"),
                failed("other-order"),
                work.replace("zk create /a\n", "") + "zk create /a\n",
                result("open").unknown("one", "gone").done(),
                work);
        try (Store store = Store.open(out)) {
            PointsReview review = new PointsReview(
                    MULTI,
                    new StoredAttempts(store, BOOK),
                    Rubric.defaults(Map.of()),
                    SamePrograms.of(BOOK, MULTI, List.of()));

            assertThat(review.equalWorkWithUnequalPoints(texts))
                    .extracting(AttemptResult::learner)
                    .containsExactlyInAnyOrder("ana", "ben");
        }
    }

    private static Handmade result(String learner) {
        return new Handmade(learner, MULTI.toString());
    }

    private static AttemptResult failed(String learner) {
        return result(learner).fail("one", "a", "b").done();
    }

    @Test
    void aVeryLongStringOrCommentIsOneToken() {
        SamePrograms programs = SamePrograms.of(BOOK, MULTI, List.of());
        List.of("ana", "ben")
                .forEach(name ->
                        programs.add(name, "var s = \"" + "a\\n ".repeat(30_000) + "\"; /*" + "b ".repeat(30_000)));
        assertThat(programs.groups()).isEmpty();
    }

    @Test
    void aShortPublishedAnswerIsRecognizedByItsComments() {
        LessonId id = LessonId.of("zookeeper/compare-and-set");
        String answer = BOOK.answer(id).orElseThrow();
        String renamed = answer.replace("next", "sum").replace("data", "bytes");
        SamePrograms programs = SamePrograms.of(BOOK, id, List.of());

        assertThat(programs.publishedIn(renamed)).contains("answer");
        // What remains is the lesson's example in a loop.
        assertThat(programs.publishedIn(answer.replaceAll("//.*", ""))).isEmpty();
    }

    @Test
    void aShortProgramIsACopyOnlyWithItsOwnNames() {
        String program = "int blend(int plum, int fig) { return plum + fig; }";
        SamePrograms programs = SamePrograms.of(BOOK, MULTI, List.of());
        programs.add("ana", program);
        programs.add("ben", program);
        programs.add("cy", program.replace("plum", "pear"));

        assertThat(programs.groups()).containsExactly(List.of("ana", "ben"));
    }

    @Test
    void commandsAreACopyOnlyWithThePublishedComment() {
        LessonId id = LessonId.of("zookeeper/tree");
        String answer = BOOK.answer(id).orElseThrow();

        assertThat(SamePrograms.of(BOOK, id, List.of()).publishedIn(answer)).contains("answer");
        assertThat(SamePrograms.of(BOOK, id, List.of()).publishedIn(answer.replaceAll("//.*", "")))
                .isEmpty();
    }

    @Test
    void aLongPublishedAnswerIsRecognizedAmongOtherCode() {
        String disguised = BOOK.answer(MULTI)
                .orElseThrow()
                .replaceAll("//.*", "")
                .replace("amount", "sum")
                .replace("(String ", "(final String ");

        assertThat(SamePrograms.of(BOOK, MULTI, List.of()).publishedIn("void mine() {}\n" + disguised))
                .contains("answer");
    }
}
