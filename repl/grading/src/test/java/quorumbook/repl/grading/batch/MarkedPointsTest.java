package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static quorumbook.repl.grading.batch.ServedClass.TREE;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.io.AtomicFiles;

/** The points after marks. The grader gives Ana 2 of 10 and Ben 4. Cy has handed in nothing. */
class MarkedPointsTest extends WeeklyClass {
    private static final String ROSTER = "Name,Username\nAna,ana\nBen,ben\nCy,cy\n";

    @BeforeEach
    void gradeTheClass() throws Exception {
        Files.writeString(served.roster, ROSTER);
        grade(download("class", "ana/tree.jsh=1", "ben/tree.jsh=2"), "tree");
    }

    @Test
    void aMarkCanBeChangedAndRemoved() throws Exception {
        mark("7", "ana", "ben");

        mark("7.5", "ana");
        served.post("remove", served.form(TREE, "", "", "ben"));

        assertThat(gradeAgain()).containsExactly("Ana 7.5", "Ben 4", "Cy 0");
    }

    @Test
    void onlyOtherPointsThanTheGradersAndAZeroForMissingWorkAreFixed() throws Exception {
        served.formats = List.of("canvas");
        mark("2", "ana", "ben");
        mark("0", "Cy");

        setMaximum(20);

        assertThat(gradeAgain()).containsExactly("Ana 4", "Ben 2", "Cy 0");
        assertThat(exported("canvas/week-1.csv")).contains("cy,,0.00");
    }

    @Test
    void anOutdatedPageDoesNotReplaceANewerMark() throws Exception {
        String outdated = served.form(TREE, "5", "", "ana");
        mark("7", "ana");

        served.post("marks", outdated);

        assertThat(gradeAgain()).contains("Ana 7");
    }

    @Test
    void thePageCannotChangeAnAssistantsMark() throws Exception {
        write("overrides-kim.csv", "ben,tree,3,");

        mark("9", "ben");

        assertThat(gradeAgain()).containsExactly("Ana 2", "Ben 3", "Cy 0");
    }

    @Test
    void aPreparedEmptyLineLeavesTheGradersPoints() throws Exception {
        write("overrides.csv", "ana,tree,,");

        assertThat(gradeAgain()).containsExactly("Ana 2", "Ben 4", "Cy 0");
    }

    @Test
    void rescalingConvertsTheTeachersMarksButNotAnAssistants() throws Exception {
        write("overrides.csv", "ana,tree,7,");
        write("overrides-kim.csv", "ben,tree,3,");
        gradeAgain();
        mark("5", "Cy");
        setMaximum(20);
        assertThat(gradeAgain()).containsExactly("Ana 7", "Ben 3", "Cy 5");

        assertThat(rescale()).containsExactly("Ana 14", "Ben 3", "Cy 10");
    }

    @Test
    void rescalingSkipsMarksThatWereWrittenWhileTheMaximumChanged() throws Exception {
        served.close();
        write("overrides.csv", "ana,tree,10,", "ben,tree,15,", "cy,tree,10,");
        setMaximum(20);
        gradeAgain();
        gradeAgain();
        assertThat(rescale()).containsExactly("Ana 10", "Ben 15", "Cy 10");

        // Saving it in the page settles that Ana has 10 of 20. Ben's 15 could only be of 20. Cy's 10 stays unclear.
        mark("10", "ana");
        setMaximum(40);
        gradeAgain();

        assertThat(rescale()).containsExactly("Ana 20", "Ben 30", "Cy 10");
    }

    @Test
    void aMarkThatWasWrittenAfterTheReportOfANewMaximumIsForThatMaximum() throws Exception {
        setMaximum(20);
        gradeAgain();
        served.close();
        write("overrides.csv", "ana,tree,7,");
        gradeAgain();
        setMaximum(40);
        gradeAgain();

        assertThat(rescale()).containsExactly("Ana 14", "Ben 16", "Cy 0");
    }

    @Test
    void aMarkAboveALoweredMaximumIsLeftOutOfTheSitesFileUntilItIsRescaled() throws Exception {
        served.formats = List.of("canvas");
        mark("7", "ana");
        setMaximum(5);

        assertThat(gradeAgain()).containsExactly("Ana 7", "Ben 2", "Cy 0");
        assertThat(exported("canvas/week-1.csv")).contains("ben,,2.00").doesNotContain("ana");
        assertThat(rescale()).containsExactly("Ana 3.5", "Ben 2", "Cy 0");
    }

    @Test
    void aMarkUnderAFormerLoginStaysWithItsStudent() throws Exception {
        Files.writeString(served.roster, ROSTER.replace(",cy", ",c17"));
        mark("9", "Cy");
        served.close();

        Files.writeString(served.roster, ROSTER.replace(",cy", ",c71"));

        assertThat(gradeAgain()).containsExactly("Ana 2", "Ben 4", "Cy 9");
    }

    @Test
    void aMarkReachesOnlyOneOfTwoStudentsWithTheSameName() throws Exception {
        Files.writeString(
                served.roster, "Name,Username,Email\nAna,ana,\nBen,ben,\nCy,c1,cy@example.org\nCy,c2,cy@example.org\n");
        gradeAgain();

        mark("9", last.scores().grades().entries().get(3).key());

        assertThat(gradeAgain()).containsExactly("Ana 2", "Ben 4", "Cy 0", "Cy 9");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"ana,tree,8,Good, but late | Ana 8", "ana,tree,8,5 only the version | Ana 8"})
    void aCommaAfterThePointsBeginsTheComment(String line, String points) throws Exception {
        write("overrides.csv", line);

        assertThat(gradeAgain()).contains(points);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ana,tree,8,5,Good", "ana,tree,8,Good,ben,tree,nine", "ana,tree,1.25E-1,"})
    void aLineThatWouldLoseDecimalsOrAnotherMarkIsRefused(String line) throws Exception {
        served.close();
        write("overrides.csv", line);

        assertThatThrownBy(this::gradeAgain).hasMessageContaining("overrides.csv:2");
    }

    private void mark(String points, String... learners) throws Exception {
        served.post("marks", served.form(TREE, points, "", learners));
    }

    private void write(String file, String... lines) throws IOException {
        AtomicFiles.write(served.out.resolve(file), "student,exercise,points,comment\n" + String.join("\n", lines));
    }

    private void setMaximum(int points) throws IOException {
        AtomicFiles.write(served.rubric, "points: " + points);
    }

    private List<String> rescale() throws Exception {
        served.post("rescale", TREE);
        return gradeAgain();
    }

    private List<String> gradeAgain() throws Exception {
        grade(served.submissions, "tree");
        return points("tree");
    }
}
