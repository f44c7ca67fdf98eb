package quorumbook.repl.engine.result;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;

/** Formats exceptions and compiler messages as {@code jshell} does. */
final class ResultFormat {
    private static final int MAX_FRAMES = 12;

    private ResultFormat() {}

    static List<String> failure(ExceptionInfo failure) {
        List<String> lines = new ArrayList<>();
        lines.add(Texts.of("|  Exception {0}", failure.headline()));
        stack(lines, failure);
        for (ExceptionInfo cause = failure; cause.cause().isPresent(); ) {
            cause = cause.cause().get();
            lines.add(Texts.of("|  Caused by: {0}", cause.headline()));
            stack(lines, cause);
        }
        return lines;
    }

    private static void stack(List<String> lines, ExceptionInfo failure) {
        failure.stack().stream().limit(MAX_FRAMES).forEach(frame -> lines.add("|        " + frame));
        if (failure.stack().size() > MAX_FRAMES) {
            lines.add("|        ... " + (failure.stack().size() - MAX_FRAMES) + " more");
        }
    }

    /** Our advice below the compiler's message stays translatable. */
    private static Stream<String> linesOf(String message) {
        return Texts.sourceOf(message)
                .filter(source -> source.template().equals("{0}\n{1}"))
                .map(source -> source.arguments().stream().flatMap(ResultFormat::linesOf))
                .orElseGet(() -> message.matches(".+") ? Stream.of(message) : message.lines());
    }

    static List<String> problems(List<CompileProblem> problems) {
        List<String> lines = new ArrayList<>();
        for (CompileProblem problem : problems) {
            lines.add(problem.isError() ? "|  Error:" : "|  Warning:");
            if (!problem.file().isEmpty()) {
                lines.add("|  " + problem.file() + ":" + problem.line());
            }
            linesOf(problem.message()).forEach(line -> lines.add(Texts.of("|  {0}", line)));
            lines.add("|  " + problem.lineText());
            lines.add("|  " + problem.marks());
        }
        return lines;
    }
}
