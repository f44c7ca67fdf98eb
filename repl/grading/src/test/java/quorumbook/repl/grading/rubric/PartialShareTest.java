package quorumbook.repl.grading.rubric;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.PartialShare;
import quorumbook.repl.grading.format.Formats;
import quorumbook.repl.grading.report.Handmade;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.result.ResultJson;
import tools.jackson.databind.json.JsonMapper;

class PartialShareTest {
    private static final String EXERCISE = "zookeeper/tree";
    private static final Map<String, DeclaredChecks> COURSE =
            Map.of(EXERCISE, new DeclaredChecks(List.of("runs", "steps", "table"), Set.of("runs"), false));
    private static final Rubric PLAIN = Rubric.defaults(COURSE);

    @TempDir
    private Path folder;

    @Test
    void aFailedCheckEarnsItsPartAlsoAfterTheResultWasStored() {
        Scored scored = PLAIN.scored(ResultJson.read(ResultJson.write(withThreeQuarters(Outcome.FAIL, false))));

        assertThat(scored.points().earned()).isEqualByComparingTo("8");
        assertThat(scored.needsReview()).isFalse();
        assertThat(scored.whyThesePoints("table").orElseThrow()).contains("a part of its work is right");
        assertThat(scored.whyThesePoints("steps")).isEmpty();
    }

    @Test
    void whatTroubleLeftUndecidedIsOpenAndIsJudgedAgain() {
        AttemptResult result = withThreeQuarters(Outcome.FAIL, true);

        assertThat(PLAIN.score(result).open()).isEqualByComparingTo("2");
        assertThat(result.hasUndecidedCheck()).isTrue();
    }

    @Test
    void gradescopeGetsThePartOfASkippedCheck() throws IOException {
        List<Path> files = Formats.named("gradescope")
                .orElseThrow()
                .write(folder, List.of(PLAIN.scored(withThreeQuarters(Outcome.SKIPPED, false))));

        assertThat(new JsonMapper().readTree(files.get(0)).at("/tests/2/score").asDouble())
                .isEqualTo(6);
    }

    @Test
    void aSafetyCheckWithAShareCostsOnlyThatShare() {
        assertThat(PLAIN.score(failingSafety(1)).earned()).isEqualByComparingTo("9");
    }

    @Test
    void aSafetyCheckThatWasStoredWithoutAShareTakesAllPointsAndSaysWhy() {
        Scored scored = PLAIN.scored(failingSafety(0));

        assertThat(scored.points().earned()).isZero();
        assertThat(scored.whyThesePoints("table").orElseThrow()).contains("has passed, but the broken rule");
    }

    @Test
    void aRubricKeepsItsCap() throws IOException {
        Path file = Files.writeString(
                folder.resolve("rubric.yaml"),
                "exercises: {zookeeper/tree: {checks: {runs: {safety: true, cap: 0.5}}}}");

        assertThat(Rubric.read(file, COURSE).score(failingSafety(1)).earned()).isEqualByComparingTo("5");
    }

    private static AttemptResult failingSafety(int shares) {
        return result(
                check("runs", Outcome.FAIL, shares), check("steps", Outcome.PASS, 1), check("table", Outcome.PASS, 8));
    }

    private static AttemptResult withThreeQuarters(Outcome verdict, boolean open) {
        return result(
                check("runs", Outcome.PASS, 0),
                check("steps", Outcome.PASS, 2),
                check("table", verdict, 8).withPartial(Optional.of(new PartialShare(3, 4, open))));
    }

    private static CheckResult check(String id, Outcome verdict, int shares) {
        return Attempts.check(id, verdict).withShares(Optional.of(shares));
    }

    private static AttemptResult result(CheckResult... checks) {
        return new Handmade("ada", EXERCISE).done().withChecks(List.of(checks));
    }
}
