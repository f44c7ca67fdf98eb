package quorumbook.repl.grading.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;

/**
 * Writes all verdicts as CSV, sorted by learner and exercise. The file contains nothing that varies between runs, so two runs of the same
 * submissions with the same seed can be compared byte by byte.
 */
public final class VerdictTable {
    /** The file's name in the output folder. */
    public static final String FILE = "verdicts.csv";

    private static final String HEADER = "learner,exercise,verdict,checks\n";

    private VerdictTable() {}

    public static String csv(List<AttemptResult> results) {
        return results.stream()
                .sorted(Comparator.comparing(AttemptResult::learner).thenComparing(AttemptResult::exercise))
                .map(VerdictTable::row)
                .collect(Collectors.joining("", HEADER, ""));
    }

    /** Writes the table atomically into the folder, and returns its file. */
    public static Path write(Path folder, List<AttemptResult> results) throws IOException {
        return AtomicFiles.write(folder.resolve(FILE), csv(results));
    }

    private static String row(AttemptResult result) {
        String checks = result.checks().stream()
                .map(check -> check.id() + "=" + outcomeName(check.verdict()))
                .collect(Collectors.joining(" "));
        return cell(result.learner()) + "," + cell(result.exercise()) + "," + outcomeName(result.verdict()) + ","
                + cell(checks) + "\n";
    }

    private static String outcomeName(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }

    /** Quotes the cell if necessary, and puts an apostrophe before text that a spreadsheet would evaluate as a formula. */
    private static String cell(String text) {
        String withoutFormula = !text.isEmpty() && "=+-@\t\r".indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
        boolean needsNoQuotes =
                withoutFormula.chars().noneMatch(character -> character == ',' || character == '"' || character < ' ');
        return needsNoQuotes ? withoutFormula : '"' + withoutFormula.replace("\"", "\"\"") + '"';
    }
}
