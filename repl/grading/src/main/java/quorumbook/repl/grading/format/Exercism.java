package quorumbook.repl.grading.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.FileName;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Scored;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes version 3 of the output of an Exercism test runner: {@code LEARNER/TRACK.LESSON/results.json}. The format has no points. A run
 * that could not be judged gets the overall status {@code error}, so that no single test appears to have failed.
 */
final class Exercism implements Format {
    private static final int LONGEST_MESSAGE = 16_000;
    private static final int LONGEST_OUTPUT = 500;
    private static final String TRUNCATED = "\nOutput was truncated. Please limit to 500 chars";

    @Override
    public String name() {
        return "exercism";
    }

    @Override
    public List<Path> write(Path folder, List<Scored> results) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Scored scored : ResultOrder.sorted(results)) {
            Path file = folder.resolve(FileName.of(scored.result().learner()))
                    .resolve(ResultOrder.nameOfExercise(scored))
                    .resolve("results.json");
            files.add(AtomicFiles.write(file, text(scored)));
        }
        return files;
    }

    private static String text(Scored scored) {
        ObjectNode root = JsonText.object().put("version", 3);
        ResultRow.notes(List.of(scored)).ifPresent(notes -> root.put("notes", notes));
        List<ResultRow> rows = ResultRow.of(scored);
        Outcome verdict = scored.result().verdict();
        if (verdict == Outcome.UNKNOWN || verdict == Outcome.SKIPPED) {
            root.put("status", "error");
            root.put("message", CleanText.block(messages(rows), LONGEST_MESSAGE));
            return JsonText.write(root);
        }
        root.put("status", OutcomeNames.of(verdict));
        root.putNull("message");
        ArrayNode tests = root.putArray("tests");
        boolean outputAdded = false;
        for (ResultRow row : rows) {
            ObjectNode test = tests.addObject().put("name", row.claim());
            test.put("status", status(row.verdict()));
            if (row.verdict() == Outcome.PASS) {
                test.putNull("message");
            } else {
                test.put("message", row.detail());
            }
            if (!outputAdded
                    && row.verdict() == verdict
                    && !scored.result().output().isEmpty()) {
                test.put("output", output(scored.result().output()));
                outputAdded = true;
            }
            test.put("test_code", "// " + scored.result().exercise() + " " + row.id());
        }
        return JsonText.write(root);
    }

    private static String messages(List<ResultRow> rows) {
        return rows.stream()
                .filter(row -> row.verdict() != Outcome.PASS)
                .map(row -> row.claim() + "\n" + row.detail())
                .collect(Collectors.joining("\n\n"));
    }

    private static String status(Outcome verdict) {
        return switch (verdict) {
            case PASS -> "pass";
            case FAIL -> "fail";
            case UNKNOWN, SKIPPED -> "error";
        };
    }

    private static String output(String output) {
        String clean = CleanText.block(output, LONGEST_OUTPUT);
        return clean.length() <= LONGEST_OUTPUT
                ? clean
                : CleanText.first(clean, LONGEST_OUTPUT - TRUNCATED.length()) + TRUNCATED;
    }
}
