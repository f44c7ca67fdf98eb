package quorumbook.repl.page.timeline;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Message;
import quorumbook.labs.output.SourceLine;
import quorumbook.labs.search.Counterexample;
import quorumbook.labs.search.Counterexample.Kind;
import quorumbook.labs.search.Counterexample.Step;
import quorumbook.labs.text.Texts;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.look.Columns;

/** Lays a search's failing case out in columns, one line for each step. */
public record ExampleText(List<Line> lines) {
    /** With the verdict around them, so many fit on a screen of 24 rows. */
    public static final int SCREEN_ROWS = 10;

    public static final int PAGE_ROWS = 18;

    private static final int WIDTH = 78;
    private static final int NUMBER_WIDTH = 5;
    private static final int MAX_WORKER_WIDTH = 14;
    private static final int REPLY_WIDTH = 18;
    private static final int MAX_SOURCE_WIDTH = 20;

    /** What makes a path unique for its attempt, trial and case: {@code /orders-4f2a-1-17}. */
    private static final Pattern CASE_SUFFIX = Pattern.compile("-[0-9a-f]{4}-\\d+-\\d+\\b");

    /** UUIDs, session ids, and the zeros of a sequence number. */
    private static final Pattern LONG_ID =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|0{8}(?=\\d\\d\\b)|[0-9a-f]{14,}(?=\\W|_)");

    public record Line(Kind kind, String text) {}

    /** Has no lines unless the failure is that of a search's case. */
    public static ExampleText of(History history, List<Integer> failure, int rows) {
        List<Step> steps = Counterexample.at(history, failure)
                .map(example -> example.shortenedTo(rows).steps())
                .orElse(List.of());
        return of(steps);
    }

    private static ExampleText of(List<Step> steps) {
        List<String> workers = steps.stream()
                .map(Step::worker)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        int workerWidth = workers.size() < 2 ? 0 : Math.min(MAX_WORKER_WIDTH, widest(workers.stream())) + 2;
        List<Step> requests =
                steps.stream().filter(step -> step.kind() == Kind.REQUEST).toList();
        Function<Step, String> source = sources(requests);
        int sourceWidth = widest(requests.stream().map(source));
        int width = sourceWidth == 0 ? WIDTH : WIDTH - sourceWidth - 2;
        int replyWidth = widest(requests.stream().map(Step::reply));
        int requestWidth = Math.min(
                widest(requests.stream().map(Step::text)) + 2,
                width - NUMBER_WIDTH - workerWidth - Math.min(REPLY_WIDTH, replyWidth));
        int sourceColumn = Math.min(width, NUMBER_WIDTH + workerWidth + requestWidth + replyWidth) + 2;
        return new ExampleText(steps.stream()
                .map(step -> {
                    String text = line(step, workerWidth, requestWidth).stripTrailing();
                    String from = source.apply(step);
                    return new Line(
                            step.kind(),
                            from.isEmpty() ? cut(text, WIDTH) : Message.of("{0}{1}", column(text, sourceColumn), from));
                })
                .toList());
    }

    /** A class may be one of several files, even if all of these requests come from it, so it is always named. */
    private static Function<Step, String> sources(List<Step> requests) {
        long files = requests.stream()
                .flatMap(step -> step.source().stream())
                .map(SourceLine::file)
                .distinct()
                .count();
        return step -> step.source()
                .map(line -> files > 1 || line.file().endsWith(".java") ? sourceWithFile(line) : source(line))
                .orElse("");
    }

    /** Typed code has no line numbers. The timeline has room for the line's text. */
    private static String source(SourceLine line) {
        if (line.line() > 0) {
            return Message.of("line {0}", line.line());
        }
        return line.method().isEmpty() ? "" : cut(brief(line.method()), MAX_SOURCE_WIDTH - 2) + "()";
    }

    private static String sourceWithFile(SourceLine line) {
        String number = ":" + line.line();
        return line.file().isEmpty() || line.line() == 0
                ? source(line)
                : cut(brief(line.file().replaceFirst("\\.java$", "")), MAX_SOURCE_WIDTH - number.length()) + number;
    }

    private static String line(Step step, int workerWidth, int requestWidth) {
        String indent = " ".repeat(NUMBER_WIDTH);
        String worker = workerWidth == 0 ? "" : column(step.worker(), workerWidth);
        return switch (step.kind()) {
            case REQUEST ->
                "%3d  ".formatted(step.number()) + worker + column(step.text(), requestWidth) + brief(step.reply());
            case PROGRAM -> indent + worker + brief(step.text());
            case SCENARIO -> Message.of("{0}... {1}", indent, brief(step.text()));
            case DISTURBANCE -> "  !  ... " + brief(step.text());
            case GAP -> indent + brief(step.text());
        };
    }

    private static int widest(Stream<String> texts) {
        return texts.mapToInt(text -> Columns.of(brief(text))).max().orElse(0);
    }

    private static String column(String text, int width) {
        String shown = cut(brief(text), width - 2);
        return shown + " ".repeat(width - Columns.of(shown));
    }

    public static String brief(String text) {
        return LONG_ID.matcher(
                        CASE_SUFFIX.matcher(Translator.current().value(text)).replaceAll(""))
                .replaceAll("…")
                .replaceAll("[\\p{Cc}\\p{Cf}]", " ");
    }

    private static String cut(String text, int width) {
        return Columns.cut(text, width, "…");
    }

    public String text() {
        return lines.stream().map(Line::text).collect(Texts.joining("\n"));
    }
}
