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
        takeUndatedWorkAsPunctual();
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

        assertThat(gradeAgain()).containsExactly("Ana 4", "Ben open", "Cy 0");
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
    void afterANewMaximumEachMarkWaitsUntilTheTeacherSaysOutOfHowMuchItIs() throws Exception {
        write("overrides.csv", "ana,tree,7,");
        write("overrides-kim.csv", "ben,tree,3,");
        gradeAgain();
        mark("5", "Cy");
        setMaximum(20);
        assertThat(gradeAgain()).containsExactly("Ana open", "Ben open", "Cy open");

        answer("maximum/tree=10", "maximum/tree/ben=20");
        assertThat(points("tree")).containsExactly("Ana 14", "Ben 3", "Cy 10");
        setMaximum(40);
        assertThat(gradeAgain()).containsExactly("Ana 28", "Ben 6", "Cy 20");
    }

    @Test
    void aMarkThatWasWrittenWhileTheMaximumChangedIsAQuestionIfItFitsBoth() throws Exception {
        served.close();
        write("overrides.csv", "ana,tree,10,", "ben,tree,15,");
        setMaximum(20);
        assertThat(gradeAgain()).containsExactly("Ana open", "Ben 15", "Cy 0");

        // Saving it in the page settles that Ana has 10 of 20.
        mark("10", "ana");
        assertThat(gradeAgain()).containsExactly("Ana 10", "Ben 15", "Cy 0");
    }

    @Test
    void aMarkThatWasWrittenAfterTheReportOfANewMaximumIsForThatMaximum() throws Exception {
        setMaximum(20);
        gradeAgain();
        served.close();
        write("overrides.csv", "ana,tree,7,");

        assertThat(gradeAgain()).containsExactly("Ana 7", "Ben 8", "Cy 0");
    }

    @Test
    void aMarkAboveALoweredMaximumIsLeftOutOfTheSitesFileAndCannotBeOutOfThat() throws Exception {
        served.formats = List.of("canvas");
        mark("7", "ana");
        setMaximum(5);
        assertThat(gradeAgain()).containsExactly("Ana open", "Ben 2", "Cy 0");
        assertThat(exported("canvas/week-1.csv")).contains("ben,,2.00").doesNotContain("ana");

        assertThat(served.answer("maximum", "5").body()).contains("'5' does not answer maximum/tree/ana");
        served.answer("maximum", "10");
        assertThat(gradeAgain()).containsExactly("Ana 3.5", "Ben 2", "Cy 0");
    }

    @ParameterizedTest
    @CsvSource({"keep, Ana 7", "drop, Ana 10"})
    void aMarkForWorkThatHasChangedSinceIsAQuestion(String answer, String points) throws Exception {
        mark("7", "ana");
        download("class", "ana/tree.jsh=5");
        assertThat(gradeAgain()).contains("Ana open");

        answer("mark/tree/ana=" + answer);
        assertThat(points("tree")).contains(points);
        assertThat(last.scores().needsManualReview()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"decimals, Ana 8.5", "comment, Ana 8"})
    void digitsAfterACommaAreAQuestion(String answer, String points) throws Exception {
        write("overrides.csv", "ana,tree,8,5 only the version");
        assertThat(gradeAgain()).containsExactly("Ana open", "Ben 4", "Cy 0");

        answer("comma=" + answer);
        assertThat(points("tree")).contains(points);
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

    @Test
    void aCommentMayHaveACommaAndThePointsMayBeginWithADot() throws Exception {
        write("overrides.csv", "ana,tree,8,Good, but late", "ben,tree,.5,");

        assertThat(gradeAgain()).contains("Ana 8", "Ben 0.5");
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

    private List<String> gradeAgain() throws Exception {
        grade(served.submissions, "tree");
        return points("tree");
    }
}
