package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.grading.rubric.DeclaredChecks;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.testing.Checkout;

/** Keeps the teaching guide, its translation and its files in step with the course. */
class TeachingGuideTest {
    private static final Path DOCS = Checkout.HOME.resolve("docs/teaching");
    private static final Syllabus SYLLABUS = Checkout.BOOK.syllabus();
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+)–(\\d+) \\|(.*)");

    @ParameterizedTest
    @ValueSource(strings = {"guide.md", "guide.zh-CN.md"})
    void theTimetablesFitTheSyllabusAndTheAssignments(String guide) throws IOException {
        List<String> sections =
                Stream.of(read(guide).split("\n#+ ")).filter(ROW.asPredicate()).toList();
        List<String> lab = lessons(sections.get(0), 90);
        assertThat(lessons(sections.get(1), 60)).as("the workshop's lessons").isEmpty();
        List<List<String>> weeks =
                sections.stream().skip(2).map(week -> lessons(week, 120)).toList();

        assertThat(weeks.stream().flatMap(List::stream)).containsExactlyElementsOf(corePath());
        assertThat(assigned("lab.yaml")).containsExactly(exercises(lab));
        assertThat(assigned("term.yaml"))
                .hasSize(6)
                .isEqualTo(weeks.stream().map(TeachingGuideTest::exercises).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"guide.md", "guide.zh-CN.md"})
    void everyProgramHasItsOralCheck(String guide) throws IOException {
        assertThat(found("(?m)^\\| `([\\w-]+)` \\|", read(guide)))
                .isEqualTo(corePath().stream()
                        .map(LessonId::of)
                        .filter(Checkout.BOOK::asksForProgram)
                        .map(LessonId::name)
                        .toList());
    }

    @Test
    void bothLanguagesHaveTheSameDemonstrations() throws IOException {
        String block = "(?s)```text(.*?)```";
        assertThat(found(block, read("guide.zh-CN.md"))).hasSize(7).isEqualTo(found(block, read("guide.md")));
    }

    @Test
    void theRubricGivesThePointsThatTheGuideStates() throws IOException {
        Map<String, DeclaredChecks> known = Checkout.BOOK.exercises().stream()
                .collect(Collectors.toMap(
                        LessonId::toString,
                        id -> DeclaredChecks.of(Checkout.BOOK.lab(id).orElseThrow())));
        Rubric rubric = Rubric.read(DOCS.resolve("plan/rubric.yaml"), known);

        assertThat(exercises(corePath()))
                .allSatisfy(id -> assertThat(rubric.max(id))
                        .isEqualByComparingTo(Checkout.BOOK.asksForProgram(LessonId.of(id)) ? "10" : "5"));
    }

    /** Those of a timetable, which must have no gap, and give each lesson the minutes of the syllabus. */
    private static List<String> lessons(String section, int length) {
        List<String> all = new ArrayList<>();
        int minute = 0;
        for (MatchResult row : ROW.matcher(section).results().toList()) {
            List<String> lessons = found("lessons/(.*?)\\.md", row.group(3));
            int end = Integer.parseInt(row.group(2));
            assertThat(Integer.parseInt(row.group(1))).as(row.group()).isEqualTo(minute);
            if (!lessons.isEmpty()) {
                assertThat(end - minute)
                        .as(row.group())
                        .isEqualTo(SYLLABUS.corePath().stream()
                                .filter(entry -> lessons.contains(entry.id().toString()))
                                .mapToInt(entry -> entry.minutes().orElseThrow())
                                .sum());
            }
            all.addAll(lessons);
            minute = end;
        }
        assertThat(minute).isEqualTo(length);
        return all;
    }

    private static List<String> corePath() {
        return SYLLABUS.corePath().stream().map(entry -> entry.id().toString()).toList();
    }

    private static List<String> exercises(List<String> lessons) {
        return lessons.stream().filter(Checkout.BOOK.exerciseIds()::contains).toList();
    }

    private static List<List<String>> assigned(String file) {
        Term term = Term.read(DOCS.resolve("plan").resolve(file), Checkout.BOOK.exerciseIds());
        return term.assignments().stream().map(Assignment::exercises).toList();
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    private static String read(String file) throws IOException {
        return Files.readString(DOCS.resolve(file));
    }
}
