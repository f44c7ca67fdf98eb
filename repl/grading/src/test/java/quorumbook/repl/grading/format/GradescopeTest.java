package quorumbook.repl.grading.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.grading.report.Handmade;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.DeclaredChecks;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import tools.jackson.databind.JsonNode;

class GradescopeTest {
    private static final Rubric RUBRIC = Rubric.defaults(Map.of());

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @EnumSource
    void obeysItsSchema(Case each) throws IOException {
        assertThat(Written.by("gradescope", folder, each.scored()).against("gradescope.schema.json", ".json"))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"CLASS"})
    void theScoreIsWhatTheFormulaSaysAndWhatTheTestsAddUpTo(Case each) throws IOException {
        JsonNode results = results(each);
        BigDecimal sum = results.path("tests")
                .valueStream()
                .map(test -> test.path("score").decimalValue(BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::add);

        assertThat(results.path("score").decimalValue())
                .isEqualByComparingTo(each.earned(each.results().get(0).learner()))
                .isEqualByComparingTo(sum);
    }

    @Test
    void whatCouldNotBeJudgedHasNoScore() throws IOException {
        JsonNode results = results(Case.UNKNOWN);

        assertThat(results.path("tests").path(0).path("status").asString()).isEqualTo("passed");
        assertThat(results.path("tests").path(1).has("score")).isFalse();
        assertThat(results.path("tests").path(1).has("status")).isFalse();
        assertThat(results.path("tests").path(2).has("score")).isFalse();
        assertThat(results.path("output").asString()).contains("Not everything could be judged");
    }

    @Test
    void whatCouldNotBeJudgedKeepsTheScoreOfTheLastSubmission() throws IOException {
        before("""
                {"previous_submissions": [
                  {"score": 1, "autograder_error": false},
                  {"score": 9, "results": {"tests": [
                    {"name": "kafka/acks: the claim topic is there", "score": 0},
                    {"name": "kafka/acks: the claim nothing lost", "score": 3.2},
                    {"name": "kafka/acks: the claim in order", "score": 1000}]}},
                  {"autograder_error": true, "results": {"tests": []}}]}
                """);

        JsonNode results = results(Case.UNKNOWN);

        assertThat(results.path("tests")
                        .valueStream()
                        .map(test -> test.path("score").decimalValue()))
                .containsExactly(new BigDecimal("3.33"), new BigDecimal("3.2"), new BigDecimal("3.33"));
        assertThat(results.path("score").decimalValue()).isEqualByComparingTo("9.86");
        assertThat(Written.by("gradescope", folder, Case.UNKNOWN.scored())
                        .against("gradescope.schema.json", "results.json"))
                .isEmpty();
    }

    @Test
    void aVerdictOfNowIsNotOverruledByAnEarlierOne() throws IOException {
        before("""
                {"previous_submissions": [{"results": {"tests": [
                  {"name": "zookeeper/lock: the claim one holder", "score": 3}]}}]}
                """);

        assertThat(results(Case.FAIL).path("score").decimalValue()).isEqualByComparingTo("3.33");
    }

    /** Twice, since the second run finds but what the first has written. */
    @Test
    void anExerciseThatNobodyJudgedKeepsAllScoresOfTheLastSubmissionAgainAndAgain() throws IOException {
        before("""
                {"previous_submissions": [{"results": {"tests": [
                  {"name": "zookeeper/tree: the claim app is there", "score": 6.5, "max_score": 6.5},
                  {"name": "zookeeper/tree: the claim parent was kept", "score": 0, "max_score": 3.5},
                  {"name": "zookeeper/lock: the claim one holder", "score": 10, "max_score": 10}]}}]}
                """);

        JsonNode first = results(Case.OURS);
        before("{\"previous_submissions\": [{\"results\": " + first + "}]}");
        JsonNode second = results(Case.OURS);

        assertThat(first.path("score").decimalValue()).isEqualByComparingTo("6.5");
        assertThat(second).isEqualTo(first);
        assertThat(Written.by("gradescope", folder, Case.OURS.scored()).against("gradescope.schema.json", "s.json"))
                .isEmpty();
    }

    @Test
    void whatACapHasTakenDoesNotComeBackWithAnEarlierScore() throws IOException {
        before("""
                {"previous_submissions": [{"results": {"tests": [
                  {"name": "kafka/acks: the claim nothing lost", "score": 5}]}}]}
                """);
        Path rubric = Files.writeString(folder.resolve("rubric.yaml"), """
                exercises:
                  kafka/acks:
                    checks:
                      topic-is-there: {shares: 1, safety: true, cap: 0.25}
                """);
        Rubric capped = Rubric.read(
                rubric,
                Map.of("kafka/acks", new DeclaredChecks(List.of("topic-is-there", "nothing-lost"), Set.of(), false)));

        Written written = Written.by(
                "gradescope",
                folder,
                Case.MIXED.results().stream().map(capped::scored).toList());

        assertThat(JsonText.MAPPER
                        .readTree(written.only("results.json"))
                        .path("score")
                        .decimalValue())
                .isEqualByComparingTo("2.5");
    }

    @Test
    void earlierScoresAreNobodysWhereThereAreSeveralLearners() throws IOException {
        before("""
                {"previous_submissions": [{"results": {"tests": [
                  {"name": "kafka/acks: the claim nothing lost", "score": 5}]}}]}
                """);

        Written written = Written.by("gradescope", folder, Case.CLASS.scored());

        assertThat(JsonText.MAPPER
                        .readTree(written.only("ada/results.json"))
                        .path("score")
                        .decimalValue())
                .isEqualByComparingTo("10");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{\"previous_submissions\": 7}",
                "{\"previous_submissions\": [{\"results\": null}]}"
            })
    void oddMetadataDoesNotKeepVerdictsFromBeingWritten(String metadata) throws IOException {
        before(metadata);

        assertThat(results(Case.UNKNOWN).path("score").decimalValue()).isEqualByComparingTo("3.33");
    }

    @Test
    void replacesWhatItWroteBeforeAndLeavesNoDraft() throws IOException {
        Written.by("gradescope", folder, Case.OURS.scored());
        Written.by("gradescope", folder, Case.PASS.scored());

        try (var files = Files.list(folder.resolve("ada"))) {
            assertThat(files).extracting(Path::getFileName).isEqualTo(List.of(Path.of("results.json")));
        }
        assertThat(Files.readString(folder.resolve("ada").resolve("results.json")))
                .contains("\"score\" : 10.00");
    }

    @Test
    void aScoreIsFoundByItsCheckIdAfterRewordingAndAfterARunThatJudgedNothing() throws IOException {
        before("""
                {"previous_submissions": [{"results": {"tests": [
                  {"name": "kafka/acks: older words", "score": 3, "extra_data": {"check": "nothing-lost"}},
                  {"name": "kafka/acks: the claim in order", "score": 1, "extra_data": {"check": "the-whole-was-judged"}},
                  {"name": "zookeeper/tree: older words", "score": 2, "extra_data": {"check": "in-order"}}]}}]}
                """);

        assertThat(results(Case.UNKNOWN).path("score").decimalValue()).isEqualByComparingTo("7.33");
        assertThat(results(Case.OURS).at("/tests/1/extra_data/check").asString())
                .isEqualTo("in-order");
    }

    @Test
    void aPreviousScoreFillsOnlyTheCheckThatIsOpenNow() throws IOException {
        before("""
                {"previous_submissions": [{"results": {"tests": [
                  {"name": "kafka/acks: a", "score": 5, "extra_data": {"check": "a"}},
                  {"name": "kafka/acks: b", "score": 1, "extra_data": {"check": "b"}}]}}, {"results": {}}]}
                """);
        Handmade stopped =
                new Handmade("ada", "kafka/acks").fail("a", "yes", "no").missing(1);
        Handmade withoutCheckA = new Handmade("ada", "kafka/acks").unknown("b", "busy");

        assertThat(results(RUBRIC.scored(stopped.done())).path("score").decimalValue())
                .isEqualByComparingTo("1");
        assertThat(results(RUBRIC.scored(withoutCheckA.done())).path("score").decimalValue())
                .isEqualByComparingTo("1");
    }

    @Test
    void theScoreIncludesTheLatePenalty() throws IOException {
        Scored full = RUBRIC.scored(
                new Handmade("ada", "kafka/acks").pass("a").pass("b").done());

        JsonNode late = results(new Scored(full.result(), full.points().reducedBy(20), Adjustment.NONE));

        assertThat(late.path("score").decimalValue()).isEqualByComparingTo("8");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMarkReplacesTheScoreAndLeavesTheMaximum(boolean handedIn) throws IOException {
        AttemptResult passed =
                new Handmade("ada", "kafka/acks").pass("a").pass("b").done();
        AttemptResult result = handedIn
                ? passed
                : passed.withoutRun("ada", "id", 0, AttemptResult.NOTHING_HANDED_IN, AttemptResult.Blame.LEARNER);

        JsonNode marked = results(new Scored(
                result,
                RUBRIC.score(result).setTo(new BigDecimal("7")),
                Adjustment.NONE.with(Sentence.of("Marked."), Adjustment.Flag.OVERRIDDEN)));

        assertThat(marked.path("score").decimalValue()).isEqualByComparingTo("7");
        assertThat(marked.path("tests")
                        .valueStream()
                        .mapToDouble(test -> test.path("max_score").asDouble(0))
                        .sum())
                .isEqualTo(10);
    }

    private JsonNode results(Scored scored) throws IOException {
        return JsonText.MAPPER.readTree(
                Written.by("gradescope", folder, List.of(scored)).only("results.json"));
    }

    private JsonNode results(Case each) throws IOException {
        return JsonText.MAPPER.readTree(
                Written.by("gradescope", folder, each.scored()).only("results.json"));
    }

    private void before(String metadata) throws IOException {
        Files.writeString(folder.resolve(".submission_metadata.json"), metadata);
    }
}
