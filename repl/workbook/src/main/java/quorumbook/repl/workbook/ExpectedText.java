package quorumbook.repl.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import quorumbook.repl.input.Language;

/** A text that a step of "Try your program" must show. It counts only if it comes from its source, as a program can print anything. */
public record ExpectedText(String text, Source source) {
    private static final Pattern SPAN_OR_WORD = Pattern.compile(
            "`([^`]+)`|\\b(?:shell|report|return|result|(?:[Ii]t|job|program|method)\\s+should\\s+print)");

    public enum Source {
        /** ZooKeeper's shell or a Kafka tool, which show what the servers have. */
        TOOL,
        /** The value of a call. */
        RESULT,
        /** What a program passes to {@code report}. */
        REPORT,
        /** Any output, including what a program prints. */
        ANY
    }

    /** The code spans after the first "should" of an English text. The last word before a span that names a source decides. */
    static List<ExpectedText> in(String text, String lines) {
        List<ExpectedText> found = new ArrayList<>();
        Source source = ofLastInput(lines);
        for (MatchResult match : SPAN_OR_WORD.matcher(text).results().toList()) {
            if (match.group(1) == null) {
                source = switch (match.group()) {
                    case "shell" -> Source.TOOL;
                    case "return", "result" -> Source.RESULT;
                    case "report" -> Source.REPORT;
                    default -> Source.ANY;
                };
            } else if (text.lastIndexOf("should", match.start()) >= 0) {
                found.add(new ExpectedText(match.group(1), source));
            }
        }
        return found;
    }

    /** An indented line continues an input. */
    private static Source ofLastInput(String lines) {
        String last = lines.lines().filter(line -> line.matches("\\S.*")).reduce("", (earlier, later) -> later);
        return switch (Language.of(last)) {
            case ZK, KAFKA, ZK_SERVER -> Source.TOOL;
            case JAVA -> Source.RESULT;
            case COMMAND, SHELL -> Source.ANY;
        };
    }
}
