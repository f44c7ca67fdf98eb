package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.repl.page.MutedScreen;
import quorumbook.repl.workbook.CodeSpans;
import quorumbook.repl.workbook.ExpectedText;
import quorumbook.repl.workbook.ExpectedText.Source;

/** Scans the output of one step of {@code /try}, from the prompt and background jobs, for expected texts and stack traces. Thread-safe. */
final class StepOutput {
    /** Limits the buffer, because a job may print forever. It is long enough to find an expected text that arrives in pieces. */
    private static final int KEPT_CHARACTERS = 1000;

    /** The line in which JShell shows a value, after the variable's name or the job's number. */
    private static final Pattern VALUE = Pattern.compile("(?m)^\\S+ ==> ");

    private final List<ExpectedText> expected;
    private final List<ExpectedText> missing;
    private final Pattern stackFrame;
    private final Map<Source, String> recentOutput = new EnumMap<>(Source.class);
    private OptionalInt failingLine = OptionalInt.empty();

    /** @param fileName the name of the program's file */
    StepOutput(List<ExpectedText> expected, String fileName) {
        this.expected = expected;
        this.missing = new ArrayList<>(expected);
        this.stackFrame = Pattern.compile("(?m)\\bat .*\\(" + Pattern.quote(fileName) + ":(\\d{1,9})\\)$");
    }

    synchronized void shown(MutedScreen.Kind kind, String text) {
        if (kind != MutedScreen.Kind.STREAM && VALUE.matcher(text).find()) {
            returned(text);
        } else if (kind == MutedScreen.Kind.EVENT && text.contains("reported: ")) {
            scan(Source.REPORT, text);
        }
        Matcher frame = stackFrame.matcher(scan(Source.ANY, text));
        if (failingLine.isEmpty() && frame.find()) {
            failingLine = OptionalInt.of(Integer.parseInt(frame.group(1)));
        }
    }

    synchronized void printedByTool(String text) {
        scan(Source.TOOL, text);
    }

    /** Results count only in the lesson's order, so that one call cannot stand in for another. */
    private void returned(String value) {
        List.copyOf(missing).stream()
                .filter(each -> each.source() == Source.RESULT)
                .takeWhile(each -> CodeSpans.appearsIn(each.text(), value))
                .forEach(missing::remove);
    }

    /** Returns the recent output of that source. */
    private String scan(Source source, String text) {
        String recent = recentOutput.merge(
                source, text, (old, added) -> old.substring(Math.max(0, old.length() - KEPT_CHARACTERS)) + added);
        missing.removeIf(each -> each.source() == source && CodeSpans.appearsIn(each.text(), recent));
        return recent;
    }

    List<String> expectedTexts() {
        return expected.stream().map(ExpectedText::text).toList();
    }

    synchronized List<ExpectedText> missing() {
        return List.copyOf(missing);
    }

    /** The line number of the program's innermost frame in the first stack trace. */
    synchronized OptionalInt failingLine() {
        return failingLine;
    }
}
