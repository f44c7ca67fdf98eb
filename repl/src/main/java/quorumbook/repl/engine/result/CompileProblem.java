package quorumbook.repl.engine.result;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A compiler's error or warning, with its position in the input.
 *
 * @param message one or more lines
 * @param isError false for a warning
 * @param from offset of its first character in the whole source
 * @param to offset after the last
 * @param line number of the line of {@code from}, from 1
 * @param column of {@code from} in that line, from 1
 * @param lineText that line
 * @param file the name of the source file; empty for a snippet
 */
public record CompileProblem(
        String message, boolean isError, int from, int to, int line, int column, String lineText, String file) {
    public static CompileProblem at(String source, int from, int to, String message, boolean isError) {
        int start = Math.max(0, Math.min(from, source.length()));
        int end = Math.max(start, Math.min(to, source.length()));
        int lineStart = source.lastIndexOf('\n', start - 1) + 1;
        int lineEnd = source.indexOf('\n', start);
        int line = 1
                + (int) source.substring(0, start)
                        .chars()
                        .filter(c -> c == '\n')
                        .count();
        String text = source.substring(lineStart, lineEnd < 0 ? source.length() : lineEnd);
        return new CompileProblem(message, isError, start, end, line, start - lineStart + 1, text, "");
    }

    public CompileProblem withMessage(String other) {
        return new CompileProblem(other, isError, from, to, line, column, lineText, file);
    }

    public boolean isInAnImport() {
        return lineText.stripLeading().startsWith("import ");
    }

    public CompileProblem in(String sourceFile) {
        return new CompileProblem(message, isError, from, to, line, column, lineText, sourceFile);
    }

    /** The first error on one line: {@code "cannot find symbol: method increment(String)"}. */
    public static String inAClause(List<CompileProblem> problems) {
        return problems.stream()
                .filter(CompileProblem::isError)
                .findFirst()
                .map(problem -> problem.message()
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .map(line -> line.replaceFirst("^symbol: +", "").replaceFirst(";$", ""))
                        .collect(Collectors.joining(": "))
                        .replace("java.lang.", "")
                        // JShell's wrapper class has no name that the learner would know.
                        .replace(" in class  ", " ")
                        .replaceAll(" +", " "))
                .orElse("the compiler does not take it");
    }

    /** The marks below {@link #lineText}, as {@code jshell} draws them: {@code ^} for one character, else {@code ^--^}. */
    public String marks() {
        String indent = lineText.substring(0, column - 1).replaceAll("[^\t]", " ");
        int length = Math.min(to - from, lineText.length() - column + 1);
        return indent + (length <= 1 ? "^" : "^" + "-".repeat(length - 2) + "^");
    }
}
