package quorumbook.repl.grading.format;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * Writes the scores for Classroom 50's {@code result.json}. The exported {@code autograder.py} adds the fields that identify the
 * submission. Scores must be integers there, so they are in hundredths of a point. That format cannot express undecided points, so a
 * learner with such points gets {@code LEARNER/open.json} instead of {@code LEARNER/result.json}.
 */
final class Classroom50 implements Format {
    private static final int LONGEST_NAME = 200;

    @Override
    public String name() {
        return "classroom50";
    }

    @Override
    public List<Path> write(Path folder, List<Scored> results) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Map.Entry<String, List<Scored>> each :
                ResultOrder.byLearner(results).entrySet()) {
            Path learnerFolder = folder.resolve(FileName.of(each.getKey()));
            List<Scored> undecidedResults =
                    each.getValue().stream().filter(Scored::needsReview).toList();
            files.add(
                    undecidedResults.isEmpty()
                            ? AtomicFiles.write(
                                    learnerFolder.resolve("result.json"), JsonText.write(result(each.getValue())))
                            : AtomicFiles.write(
                                    learnerFolder.resolve("open.json"), JsonText.write(reasons(undecidedResults))));
        }
        return files;
    }

    private static ObjectNode result(List<Scored> results) {
        ObjectNode root = JsonText.object()
                .put("schema", "classroom50/result/v1")
                .put("score", hundredths(Score.sum(results).earned()))
                .put("max-score", hundredths(Score.sum(results).max()));
        ArrayNode tests = root.putArray("tests");
        for (Scored each : results) {
            for (ResultRow row : ResultRow.forSummedFormats(each)) {
                ObjectNode test = tests.addObject()
                        .put("test-name", CleanText.line(each.result().exercise() + ": " + row.claim(), LONGEST_NAME))
                        .put("passed", row.verdict() == Outcome.PASS)
                        .put("score", hundredths(row.earned()))
                        .put("max-score", hundredths(row.max()));
                ResultRow.notes(List.of(each)).ifPresent(notes -> test.put("notes", notes));
                if (row.verdict() != Outcome.PASS) {
                    test.put("message", row.message());
                }
            }
        }
        return root;
    }

    private static ObjectNode reasons(List<Scored> undecidedResults) {
        ObjectNode root = JsonText.object();
        undecidedResults.forEach(
                each -> root.put(each.result().exercise(), CleanText.line(each.whyOpen(), 2 * LONGEST_NAME)));
        return root;
    }

    private static long hundredths(BigDecimal points) {
        return points.movePointRight(2).longValueExact();
    }
}
