package quorumbook.repl.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;

/** Failures and problems in the words and lines of {@code jshell}. */
final class Shown {
    private static final int DEEPEST_SHOWN = 12;

    private Shown() {}

    static List<String> failure(Failure failure) {
        List<String> lines = new ArrayList<>();
        lines.add(Texts.of("|  Exception {0}", failure.headline()));
        stack(lines, failure);
        for (Failure cause = failure; cause.cause().isPresent(); ) {
            cause = cause.cause().get();
            lines.add(Texts.of("|  Caused by: {0}", cause.headline()));
            stack(lines, cause);
        }
        return lines;
    }

    private static void stack(List<String> lines, Failure failure) {
        failure.stack().stream().limit(DEEPEST_SHOWN).forEach(frame -> lines.add("|        " + frame));
        if (failure.stack().size() > DEEPEST_SHOWN) {
            lines.add("|        ... " + (failure.stack().size() - DEEPEST_SHOWN) + " more");
        }
    }

    /** Our advice below the compiler's message stays translatable. */
    private static Stream<String> linesOf(String message) {
        return Texts.sourceOf(message)
                .filter(source -> source.template().equals("{0}\n{1}"))
                .map(source -> source.arguments().stream().flatMap(Shown::linesOf))
                .orElseGet(() -> message.matches(".+") ? Stream.of(message) : message.lines());
    }

    static List<String> problems(List<Problem> problems) {
        List<String> lines = new ArrayList<>();
        for (Problem problem : problems) {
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
