package quorumbook.repl.grading.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.FileName;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes Gradescope's {@code LEARNER/results.json}. A check that could not be judged has no score, or the score of the learner's previous
 * submission if {@link PreviousScores} has one. The total score is always written, because Gradescope would otherwise add up the tests itself.
 */
final class Gradescope implements Format {
    private static final String NOT_COMPLETED =
            "Not everything could be judged; the rows below say why. Submit again, and tell your teacher if this message stays.";
    private static final String PREVIOUS_SCORE_NOTICE =
            "The score is that of your last submission, as far as it still counts.";
    private static final int LONGEST_OUTPUT = 8_000;
    private static final int LONGEST_NAME = 400;

    @Override
    public String name() {
        return "gradescope";
    }

    @Override
    public List<Path> write(Path folder, List<Scored> results) throws IOException {
        Map<String, List<Scored>> learners = ResultOrder.byLearner(results);
        PreviousScores previous = learners.size() == 1 ? PreviousScores.in(folder) : PreviousScores.nothing();
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, List<Scored>> each : learners.entrySet()) {
            Path file = folder.resolve(FileName.of(each.getKey())).resolve("results.json");
            files.add(AtomicFiles.write(file, JsonText.write(tree(each.getValue(), previous))));
        }
        return files;
    }

    private static ObjectNode tree(List<Scored> results, PreviousScores previous) {
        ArrayNode tests = JsonText.MAPPER.createArrayNode();
        for (int i = 0; i < results.size(); i++) {
            addTests(tests, i + 1, results.get(i), previous);
        }
        BigDecimal score = tests.valueStream()
                .map(test -> test.path("score").decimalValue(BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO.setScale(2), BigDecimal::add);
        boolean needsReview = results.stream().anyMatch(Scored::needsReview);
        ObjectNode root = JsonText.object();
        root.put("score", score);
        root.put("execution_time", seconds(results));
        root.put("output", output(results, needsReview));
        root.put("output_format", "text").put("test_output_format", "text").put("test_name_format", "text");
        root.put("visibility", "visible").put("stdout_visibility", "hidden");
        root.set("tests", tests);
        root.putObject("extra_data")
                .put("max", Score.sum(results).max())
                .put("open", Score.sum(results).open())
                .put("for_a_person", needsReview);
        return root;
    }

    private static void addTests(ArrayNode tests, int number, Scored each, PreviousScores previous) {
        // Previous scores may fill only the undecided points, so that they cannot restore points that a cap on the
        // score has removed.
        BigDecimal undecidedPoints = each.points().open();
        int rowNumber = 0;
        for (ResultRow row : rows(each, previous)) {
            String name = testName(each.result().exercise(), row.claim());
            Optional<BigDecimal> previousScore = row.open() && undecidedPoints.signum() > 0
                    ? previous.score(each.result().exercise(), row)
                            .map(row.max().min(undecidedPoints.add(row.earned()))::min)
                            .map(score -> score.max(row.earned()))
                    : Optional.empty();
            undecidedPoints =
                    undecidedPoints.subtract(previousScore.orElse(row.earned()).subtract(row.earned()));
            tests.add(test(name, number + "." + ++rowNumber, each, row, previousScore));
        }
    }

    static String testName(String exercise, String claim) {
        return CleanText.line(exercise + ": " + claim, LONGEST_NAME);
    }

    /** The result's rows. Checks that lack a verdict through no fault of the learner get their rows from the previous submission. */
    private static List<ResultRow> rows(Scored each, PreviousScores previous) {
        List<ResultRow> rows = new ArrayList<>(ResultRow.forSummedFormats(each));
        if (rows.get(rows.size() - 1).isUndecidedRemainder()) {
            rows.addAll(previous.rowsMissingFrom(each.result().exercise(), rows));
        }
        return rows;
    }

    private static ObjectNode test(
            String name, String number, Scored each, ResultRow row, Optional<BigDecimal> previousScore) {
        ObjectNode test = JsonText.object();
        String detail = row.detail();
        switch (row.verdict()) {
            case PASS ->
                test.put("score", row.earned()).put("max_score", row.max()).put("status", "passed");
            case FAIL ->
                test.put("score", previousScore.orElse(row.earned()))
                        .put("max_score", row.max())
                        .put("status", "failed");
            case UNKNOWN, SKIPPED ->
                previousScore
                        .or(() -> Optional.of(row.earned()).filter(partial -> partial.signum() > 0))
                        .ifPresent(score -> test.put("score", score).put("max_score", row.max()));
        }
        if (previousScore.isPresent()) {
            detail = detail + "\n" + PREVIOUS_SCORE_NOTICE;
        }
        test.put("name", name).put("name_format", "text").put("number", number);
        test.put("output", detail.isEmpty() ? OutcomeNames.of(row.verdict()) : detail)
                .put("output_format", "text");
        test.putArray("tags").add(OutcomeNames.of(row.verdict()));
        test.putObject("extra_data").put("exercise", each.result().exercise()).put("check", row.id());
        return test;
    }

    private static BigDecimal seconds(List<Scored> results) {
        return BigDecimal.valueOf(
                results.stream()
                        .mapToLong(each -> each.result().took().toMillis())
                        .sum(),
                3);
    }

    private static String output(List<Scored> results, boolean needsReview) {
        List<String> lines = new ArrayList<>();
        if (needsReview) {
            lines.add(NOT_COMPLETED);
        }
        for (Scored each : results) {
            String exercise = each.result().exercise();
            if (each.needsReview() || each.result().verdict() != Outcome.PASS) {
                lines.add(exercise + ": "
                        + (each.result().nothingHandedIn()
                                ? AttemptResult.NOTHING_HANDED_IN
                                : OutcomeNames.of(each.result().verdict())));
            }
            ResultRow.notes(List.of(each)).ifPresent(lines::add);
            each.points().capped().ifPresent(why -> lines.add(exercise + ": " + why));
            each.result().limits().forEach(limit -> lines.add(exercise + ": " + limit));
        }
        return CleanText.block(String.join("\n", lines), LONGEST_OUTPUT);
    }
}
