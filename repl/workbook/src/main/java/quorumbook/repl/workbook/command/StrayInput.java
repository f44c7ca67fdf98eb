package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ShellLines;

/** Recognises typed input that is neither Java nor a command, such as {@code exit?}, {@code check} or {@code what now}. */
final class StrayInput {
    /** Words with the punctuation of a sentence. A "?" after a space does not match, because it may be Java's conditional operator. */
    private static final Pattern WORDS = Pattern.compile(
            "[:\\\\]?(?<first>\\p{L}[\\p{L}\\d]*+)(?:['’]\\p{L}++)?(?<more>(?:[,，]?\\h++[\\p{L}\\d][\\p{L}\\d'’-]*+){0,30}+)(?<end>[?!？！。]*+|\\.++)");

    private static final Pattern LEAVE =
            Pattern.compile("(?i)(?:[:\\\\.]?(?:exit|quit|q|wq|bye|logout)|:x)\\h*[?!？！.;]*");

    private StrayInput() {}

    /**
     * What to tell the learner; empty if the text may be Java, or is a command.
     *
     * @param isDeclared whether a name is one of the learner's variables or types
     */
    static Optional<String> advice(String text, Predicate<String> isDeclared) {
        String line = text.strip();
        Matcher words = WORDS.matcher(line);
        boolean hasWords = words.matches();
        // "quit" is left to ShellLines, because it is also a command of ZooKeeper's shell.
        if (LEAVE.matcher(line).matches() && !line.equals("quit")) {
            return Optional.of(Message.of("Type /exit to leave."))
                    .filter(any -> !isDeclared.test(line.replaceAll("\\W", "")));
        }
        if (Language.of(line) != Language.JAVA
                || ShellLines.translateAmbiguous(line).isPresent()) {
            return Optional.empty();
        }
        if (line.matches("[?？!！]+")) {
            return Optional.of(generalAdvice());
        }
        if (!hasWords || isJava(words) || isDeclared.test(words.group("first"))) {
            return Optional.empty();
        }
        String first = words.group("first").toLowerCase(Locale.ROOT);
        if (isCommand(first)) {
            return Optional.of(Message.of("Commands begin with a slash. Did you mean /{0}?", first));
        }
        // For a single unknown name, the compiler's error message is good enough.
        return words.group("more").isEmpty() && words.group("end").isEmpty() && !line.matches(".*['’].*")
                ? Optional.empty()
                : Optional.of(generalAdvice());
    }

    /** Whether the text may answer a prediction: words or numbers that are neither Java nor a command, such as {@code yes yes no}. */
    static boolean mayBeAnAnswer(String text, Predicate<String> isDeclared) {
        String line = text.replaceAll("[,，、]", ", ").strip();
        return line.matches("\\d+[, ][\\d, ]+")
                || (line.matches("(?i)yes|no") && !isDeclared.test(line))
                || (line.matches("[\\p{L}\\d, -]+") && advice(line, isDeclared).equals(Optional.of(generalAdvice())));
    }

    /** Whether the words may begin Java code, as {@code int x} or {@code Map} do. False if they end with "?" or "!". */
    private static boolean isJava(Matcher words) {
        String first = words.group("first");
        return words.group("end").matches("\\.?")
                && !words.group().matches(".*['’].*")
                && ((SourceVersion.isKeyword(first) && !isCommand(first))
                        || List.of("var", "record", "sealed", "yield").contains(first)
                        || words.group().contains(" instanceof")
                        || (words.group("more").isEmpty() && words.group("end").equals("."))
                        || (Character.isUpperCase(first.charAt(0))
                                && !isCommand(first.toLowerCase(Locale.ROOT) + words.group("more"))
                                && words.group("more").matches("(?:\\h+\\w+(?:,\\h*\\w+)*)?")));
    }

    private static String generalAdvice() {
        return Message.of(
                "That is neither a command nor Java. /help lists the commands, and /hint helps with the exercise.");
    }

    private static boolean isCommand(String word) {
        return Stream.of(Command.values()).anyMatch(command -> command.word().equals(word));
    }

    /**
     * The last of several lines, if that line is a command instead of a continuation of the earlier lines. Empty if the line is inside a
     * text block, a comment or a here-document, or follows a backslash.
     */
    static Optional<String> commandAtEnd(String text) {
        int start = text.lastIndexOf('\n') + 1;
        String before = text.substring(0, start);
        String last = text.substring(start);
        boolean isInText = before.split("\"\"\"", -1).length % 2 == 0
                || before.lastIndexOf("/*") > before.lastIndexOf("*/")
                || before.matches("(?s).*<<-?\\h*['\"]?[A-Za-z].*|.*\\\\\n");
        boolean isCommand = last.startsWith("/")
                ? isCommand(last.substring(1).replaceFirst("\\s.*", ""))
                : Language.of(last) == Language.ZK || Language.of(last) == Language.KAFKA;
        return start > 0 && isCommand && !isInText ? Optional.of(last) : Optional.empty();
    }
}
