package quorumbook.repl.grading.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.GradescopeMetadata;
import tools.jackson.databind.JsonNode;

/** The scores of a learner's previous submission, according to the {@link GradescopeMetadata}. */
final class PreviousScores {
    private final List<Score> scores;

    private PreviousScores(List<Score> scores) {
        this.scores = scores;
    }

    /**
     * The points that a test earned in the previous submission, and its maximum at that time.
     *
     * @param check the check's id, or {@link ResultRow#REMAINDER_ID} if the stored test has no check id. Earlier releases also wrote that value for
     *     a score that was copied from an older submission.
     */
    private record Score(String exercise, String check, String claim, BigDecimal earned, BigDecimal max) {
        boolean isOf(ResultRow row) {
            return check.equals(ResultRow.REMAINDER_ID)
                    ? Gradescope.testName(exercise, claim).equals(Gradescope.testName(exercise, row.claim()))
                    : check.equals(row.id());
        }
    }

    static PreviousScores nothing() {
        return new PreviousScores(List.of());
    }

    /** Reads the copy of Gradescope's metadata in that folder. The result has no scores if the file is missing or has no usable results. */
    static PreviousScores in(Path folder) throws IOException {
        // Gradescope includes results only for the latest submission. A submission whose autograder crashed does not
        // count.
        return GradescopeMetadata.in(folder).stream()
                .flatMap(
                        metadata -> metadata.root().path("previous_submissions").valueStream())
                .filter(each -> !each.path("autograder_error").asBoolean(false))
                .filter(each -> each.path("results").path("tests").isArray())
                .reduce((earlier, later) -> later)
                .map(latest -> new PreviousScores(scores(latest)))
                .orElseGet(PreviousScores::nothing);
    }

    private static List<Score> scores(JsonNode submission) {
        List<Score> scores = new ArrayList<>();
        for (JsonNode test : submission.path("results").path("tests")) {
            String[] name = test.path("name").stringValue("").split(": ", 2);
            if (name.length == 2 && test.path("score").isNumber()) {
                BigDecimal earned = test.path("score").decimalValue().max(BigDecimal.ZERO);
                String check = test.path("extra_data").path("check").stringValue(ResultRow.REMAINDER_ID);
                scores.add(new Score(
                        name[0], check, name[1], earned, test.path("max_score").decimalValue(earned)));
            }
        }
        return scores;
    }

    /** The previous score of the row's check. */
    Optional<BigDecimal> score(String exercise, ResultRow row) {
        return of(exercise).filter(each -> each.isOf(row)).findFirst().map(Score::earned);
    }

    /** The exercise's tests from the previous submission that are missing from {@code rows}, as rows with an unknown verdict. */
    List<ResultRow> rowsMissingFrom(String exercise, List<ResultRow> rows) {
        return of(exercise)
                .filter(each -> rows.stream().noneMatch(each::isOf))
                .map(each -> ResultRow.notJudged(each.check(), each.claim(), each.max()))
                .toList();
    }

    private Stream<Score> of(String exercise) {
        return scores.stream().filter(each -> each.exercise().equals(exercise));
    }
}
