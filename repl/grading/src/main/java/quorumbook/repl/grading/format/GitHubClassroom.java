package quorumbook.repl.grading.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.FileName;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the result that a grading step of GitHub Classroom passes to its reporter action. {@code LEARNER/github-output} has the line for
 * {@code $GITHUB_OUTPUT}, and {@code LEARNER/result.json} has the same data in readable form. The reporter receives the result in an
 * environment variable, which Linux limits to 128 KiB, so the messages are shortened until the result fits.
 */
final class GitHubClassroom implements Format {
    private static final int MAX_ENCODED_LENGTH = 120_000;
    private static final int LONGEST_TEXT = 2_000;
    private static final int LONGEST_NAME = 200;
    private static final int SHORTEST_TEXT = 20;

    @Override
    public String name() {
        return "github-classroom";
    }

    @Override
    public List<Path> write(Path folder, List<Scored> results) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, List<Scored>> each :
                ResultOrder.byLearner(results).entrySet()) {
            Path learnerFolder = folder.resolve(FileName.of(each.getKey()));
            String json = json(each.getValue());
            files.add(AtomicFiles.write(learnerFolder.resolve("result.json"), json));
            files.add(AtomicFiles.write(learnerFolder.resolve("github-output"), "result=" + encoded(json) + "\n"));
        }
        return files;
    }

    private static String json(List<Scored> results) {
        String json = JsonText.write(tree(results, LONGEST_TEXT));
        for (int maxLength = LONGEST_TEXT / 2;
                encoded(json).length() > MAX_ENCODED_LENGTH && maxLength > SHORTEST_TEXT;
                maxLength /= 2) {
            json = JsonText.write(tree(results, maxLength));
        }
        return json;
    }

    private static String encoded(String json) {
        return Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    private static ObjectNode tree(List<Scored> results, int maxLength) {
        ObjectNode root = JsonText.object().put("version", 1);
        // "error" takes precedence over "fail", so that the reader knows that the failure may not be the learner's
        // fault.
        boolean needsReview = results.stream().anyMatch(Scored::needsReview);
        root.put("status", needsReview ? "error" : status(results));
        // If the maximum is zero, the reporter sends no points to Classroom, so the previous score stays in effect.
        root.put("max_score", needsReview ? BigDecimal.ZERO : Score.sum(results).max());
        ResultRow.notes(results).ifPresent(notes -> root.put("notes", notes));
        ArrayNode tests = root.putArray("tests");
        for (Scored each : results) {
            // Only the whole run is timed, so each test gets that duration. No consumer adds these durations up.
            long duration = each.result().took().toMillis();
            for (ResultRow row : rowsToReport(ResultRow.forSummedFormats(each))) {
                ObjectNode test = tests.addObject();
                test.put("name", CleanText.line(each.result().exercise() + ": " + row.claim(), LONGEST_NAME));
                test.put("status", status(row.verdict()));
                test.put("score", row.earned());
                if (row.verdict() == Outcome.PASS) {
                    test.putNull("message");
                } else {
                    test.put("message", escapeCommands(CleanText.block(row.detail(), maxLength)));
                }
                // For a failed test the reporter prints the field test_code and not the message, so the message goes
                // there too.
                String code =
                        row.verdict() == Outcome.FAIL ? escapeCommands(CleanText.line(row.message(), maxLength)) : "";
                test.put("test_code", code)
                        .put("filename", "")
                        .put("line_no", 0)
                        .put("duration", duration);
            }
        }
        return root;
    }

    /**
     * Escapes text that the reporter prints. GitHub executes a line that begins with {@code ::}, and any text after {@code ##[}, as a
     * workflow command. A learner's text could otherwise set its own points.
     */
    static String escapeCommands(String text) {
        return text.replace("::", ": :").replace("##[", "## [");
    }

    /** Leaves out passed checks that are worth no points, because the reporter's page awards points for every passed test. */
    private static List<ResultRow> rowsToReport(List<ResultRow> rows) {
        List<ResultRow> reportedRows = rows.stream()
                .filter(row -> row.verdict() != Outcome.PASS || row.max().signum() > 0)
                .toList();
        return reportedRows.isEmpty() ? rows : reportedRows;
    }

    private static String status(List<Scored> results) {
        return results.stream().allMatch(each -> each.result().verdict() == Outcome.PASS) ? "pass" : "fail";
    }

    private static String status(Outcome verdict) {
        return switch (verdict) {
            case PASS -> "pass";
            case FAIL -> "fail";
            case UNKNOWN, SKIPPED -> "error";
        };
    }
}
