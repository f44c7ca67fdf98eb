package quorumbook.repl.grading.rubric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static quorumbook.repl.grading.rubric.Attempts.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.result.ResultJson;

class ExtendedRubricTest {
    private static final String LOCK = "zookeeper/lock";
    private static final String WITH_POINTS = "exercises: {zookeeper/lock: {checks: {held: 4, extended: 1}}}";

    @TempDir
    private Path folder;

    @Test
    void withoutAShareItChangesNeitherVerdictNorPoints() throws IOException {
        for (String text : List.of("points: 10", "extended: true", "exercises: {zookeeper/lock: {extended: true}}")) {
            for (Outcome extended : List.of(Outcome.PASS, Outcome.FAIL, Outcome.UNKNOWN)) {
                Scored scored = rubric(text).scored(solvedWith(extended));

                assertPoints(scored, "10", "0");
                assertThat(scored.result().verdict()).isEqualTo(Outcome.PASS);
                assertThat(scored.adjustment().notes()).hasSize(text.contains("extended") ? 1 : 0);
            }
        }
    }

    @Test
    void afterAFailedCheckItsPointsAreLostAlthoughAnotherCheckIsOpen() throws IOException {
        Rubric rubric = Rubric.read(
                Files.writeString(
                        folder.resolve("rubric.yaml"), "exercises: {zookeeper/lock: {checks: {extended: 2}}}"),
                Map.of(LOCK, new DeclaredChecks(List.of("a", "b", "c"), Set.of(), true)));

        Scored scored = rubric.scored(
                Attempts.of(check("a", Outcome.PASS), check("b", Outcome.UNKNOWN), check("c", Outcome.FAIL)));

        assertPoints(scored, "2", "2");
    }

    @Test
    void withAShareItCountsLikeAnyCheck() throws IOException {
        Rubric rubric = rubric(WITH_POINTS);

        assertPoints(rubric.scored(solvedWith(Outcome.PASS)), "10", "0");
        assertPoints(rubric.scored(solvedWith(Outcome.FAIL)), "8", "0");
        assertPoints(rubric.scored(solvedWith(Outcome.UNKNOWN)), "8", "2");
    }

    @Test
    void ifItHasNotRunItsPointsAreOpenUnlessAnotherCheckHasFailed() throws IOException {
        Rubric rubric = rubric(WITH_POINTS);

        assertPoints(rubric.scored(Attempts.of(check("held", Outcome.PASS))), "8", "2");
        assertPoints(rubric.scored(Attempts.of(check("held", Outcome.UNKNOWN))), "0", "10");
        assertPoints(rubric.scored(Attempts.of(check("held", Outcome.FAIL))), "0", "0");
    }

    @Test
    void itRunsOnlyWhereItExistsAndIsAskedFor() throws IOException {
        assertThat(rubric("points: 5").asksForExtended(LOCK)).isFalse();
        assertThat(rubric(WITH_POINTS).asksForExtended(LOCK)).isTrue();
        assertThat(rubric("extended: true\nexercises: {zookeeper/lock: 5}").asksForExtended(LOCK))
                .isTrue();
        assertThat(rubric("extended: true").asksForExtended("zookeeper/tree")).isFalse();
        assertThat(rubric("extended: true\nexercises: {zookeeper/lock: {extended: false}}")
                        .asksForExtended(LOCK))
                .isFalse();
        assertThatThrownBy(() -> rubric("exercises: {zookeeper/tree: {extended: true}}"))
                .hasMessageContaining("zookeeper/tree has no extended check");
    }

    @Test
    void trueAndFalseMayHaveCapitalLetters() throws IOException {
        assertThat(rubric("extended: TRUE").asksForExtended(LOCK)).isTrue();
        assertThat(rubric("extended: False").asksForExtended(LOCK)).isFalse();
    }

    @Test
    void aCoursesOrdinaryCheckOfThatNameKeepsItsPoints() {
        Rubric rubric = Rubric.defaults(Map.of(LOCK, new DeclaredChecks(List.of("held", "extended"), Set.of(), false)));

        assertPoints(rubric.scored(solvedWith(Outcome.FAIL)), "5", "0");
    }

    private static AttemptResult solvedWith(Outcome extended) {
        return Attempts.of(check("held", Outcome.PASS), check("extended", extended));
    }

    private static void assertPoints(Scored scored, String earned, String open) {
        assertThat(scored.points().earned()).isEqualByComparingTo(earned);
        assertThat(scored.points().open()).isEqualByComparingTo(open);
    }

    private Rubric rubric(String text) throws IOException {
        return Rubric.read(
                Files.writeString(folder.resolve("rubric.yaml"), text),
                Map.of(
                        LOCK,
                        new DeclaredChecks(List.of("held"), Set.of(), true),
                        "zookeeper/tree",
                        new DeclaredChecks(List.of("app"), Set.of(), false)));
    }

    @Test
    void theSharesOfAResultCountUnlessTheRubricSetsAny() throws IOException {
        Map<String, DeclaredChecks> known = Map.of(LOCK, new DeclaredChecks(List.of("held", "freed"), Set.of(), true));
        AttemptResult weighted = Attempts.of(
                check("held", Outcome.PASS).withShares(Optional.of(4)),
                check("freed", Outcome.FAIL).withShares(Optional.of(1)));
        Map<String, String> points = Map.of(
                "extended: true",
                "8",
                "exercises: {zookeeper/lock: {points: 20}}",
                "16",
                "exercises: {zookeeper/lock: {checks: {freed: 3}}}",
                "2.5",
                "exercises: {zookeeper/lock: {checks: {extended: 3}}}",
                "2");
        for (Map.Entry<String, String> each : points.entrySet()) {
            Rubric rubric = Rubric.read(Files.writeString(folder.resolve("rubric.yaml"), each.getKey()), known);
            assertPoints(rubric.scored(ResultJson.read(ResultJson.write(weighted))), each.getValue(), "0");
        }
    }
}
