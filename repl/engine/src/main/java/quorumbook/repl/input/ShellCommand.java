package quorumbook.repl.input;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A command as one types it to a shell, with the lines that it is to read: {@code command <<END}, those lines, and
 * {@code END} (POSIX, Shell Command Language, 2.7.4 Here-Document).
 *
 * @param words the command itself; it may go on below after a backslash
 * @param input what it reads; empty if whoever sits there is to type it
 */
public record ShellCommand(String words, Optional<List<String>> input) {
    private static final String HERE = "<<";
    private static final int LONGEST = 64 << 10;

    /** What follows {@link #HERE}: the end mark, and perhaps a pipe or a redirection. */
    private static final Pattern END = Pattern.compile("-?\\s*+(['\"]?)(\\w++)\\1\\s*+([>|].*|)", Pattern.DOTALL);

    /** As it was typed. Where the last line is missing, all lines are input. */
    public static ShellCommand of(String typed) {
        String command = command(typed);
        Optional<String> end = end(command);
        if (end.isEmpty()) {
            return new ShellCommand(typed, Optional.empty());
        }
        List<String> input = typed.substring(command.length())
                .lines()
                .skip(1)
                .takeWhile(line -> !line.equals(end.get()))
                .toList();
        int here = command.lastIndexOf(HERE);
        String afterMark =
                END.matcher(command.substring(here + HERE.length()).strip()).replaceFirst("$3");
        return new ShellCommand(command.substring(0, here) + afterMark, Optional.of(input));
    }

    /** Whether it is {@code cat > FILE} with a here-document. */
    public boolean writesFile() {
        return input.isPresent() && words.matches("cat\\s+>[^|]+");
    }

    /** Whether it is {@code cat FILE}, perhaps with filters. */
    public boolean printsFile() {
        return input.isEmpty() && words.matches("cat\\s++[^-<>|][^<>]*");
    }

    /** Whether a shell would wait for more. Nobody waits for ever: who asks after each line may have been sent a million. */
    public static boolean isUnfinished(String typed) {
        if (typed.length() > LONGEST) {
            return false;
        }
        String command = command(typed);
        return end(command)
                .map(end -> !(typed.substring(command.length()) + "\n").contains("\n" + end + "\n"))
                .orElseGet(() -> goesOn(typed, typed.length()));
    }

    /** Whether {@link #typed} gives a text that is short enough to be read as one command. */
    public static boolean fits(String words, List<String> input) {
        return typed(words, input).length() <= LONGEST;
    }

    /** The same with these lines to read, as one types it. */
    public static String typed(String words, List<String> input) {
        String end = "END";
        while (input.contains(end)) {
            end += "_";
        }
        return words + " " + HERE + end + "\n"
                + input.stream().map(line -> line + "\n").collect(Collectors.joining()) + end;
    }

    /** The first line, and those below as long as a backslash says that it goes on. */
    private static String command(String typed) {
        int end = typed.indexOf('\n');
        while (end >= 0 && goesOn(typed, end)) {
            end = typed.indexOf('\n', end + 1);
        }
        return end < 0 ? typed : typed.substring(0, end);
    }

    static boolean goesOn(String typed, int end) {
        return typed.startsWith("\\", end - 1) && !typed.startsWith("\\", end - 2);
    }

    /** The line after which there is no more to read, if the command says that it reads what is below. */
    static Optional<String> end(String command) {
        int here = command.lastIndexOf(HERE);
        Matcher end = END.matcher(command.substring(here + HERE.length()).strip());
        return here >= 0 && end.matches() ? Optional.of(end.group(2)) : Optional.empty();
    }
}
