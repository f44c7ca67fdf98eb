package quorumbook.repl.workbook.command;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scans the output of one step of {@code /try}, from the prompt and background jobs, for expected texts and stack traces. Thread-safe. */
final class StepOutput implements Consumer<String> {
    /** Limits the buffer, because a job may print forever. It is long enough to find an expected text that arrives in pieces. */
    private static final int KEPT_CHARACTERS = 1000;

    private static final Pattern ELEMENTS = Pattern.compile("(?<=[\\[{])[^\\[\\]{}\\n]+(?=[\\]}])");

    private final List<String> expectedTexts;
    private final Set<String> missingTexts;
    private final Pattern stackFrame;
    private String recentOutput = "";
    private OptionalInt failingLine = OptionalInt.empty();

    /** @param fileName the name of the program's file */
    StepOutput(List<String> expectedTexts, String fileName) {
        this.expectedTexts = expectedTexts;
        this.missingTexts = new LinkedHashSet<>(expectedTexts);
        this.stackFrame = Pattern.compile("(?m)\\bat .*\\(" + Pattern.quote(fileName) + ":(\\d{1,9})\\)$");
    }

    @Override
    public synchronized void accept(String text) {
        recentOutput = recentOutput.substring(Math.max(0, recentOutput.length() - KEPT_CHARACTERS)) + text;
        missingTexts.removeIf(this::hasAppeared);
        Matcher frame = stackFrame.matcher(recentOutput);
        if (failingLine.isEmpty() && frame.find()) {
            failingLine = OptionalInt.of(Integer.parseInt(frame.group(1)));
        }
    }

    /** Matches whole words only: an expected 42 is not found in 1042, or in the variable name $42. */
    private boolean hasAppeared(String text) {
        return Pattern.compile("(?<![\\w$])" + Pattern.quote(withSortedElements(text)) + "(?!\\w)")
                .matcher(withSortedElements(recentOutput))
                .find();
    }

    /** Sorts the elements in brackets, because a correct program may print a set or a map in any order. */
    private static String withSortedElements(String text) {
        return ELEMENTS.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        Stream.of(found.group().split(", ", -1)).sorted().collect(Collectors.joining(", "))));
    }

    List<String> expectedTexts() {
        return expectedTexts;
    }

    synchronized List<String> missingTexts() {
        return List.copyOf(missingTexts);
    }

    /** The line number of the program's innermost frame in the first stack trace. */
    synchronized OptionalInt failingLine() {
        return failingLine;
    }
}
