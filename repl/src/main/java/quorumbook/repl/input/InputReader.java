package quorumbook.repl.input;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Splits text into inputs, each of which is run by itself: a command, or the lines that make up a piece of Java. The text
 * is {@linkplain NormalizedText normalized} first.
 *
 * @param needsMoreJava whether javac's parser, as JShell uses it, expects more after a piece of Java
 */
public record InputReader(Predicate<String> needsMoreJava) {
    /** It is skipped if no class follows it. */
    private static final Pattern PACKAGE = Pattern.compile("^\\s*package\\s+[\\w.]+\\s*;");

    /** JShell takes an annotation without its declaration for an error. */
    private static final Pattern ENDS_WITH_ANNOTATION =
            Pattern.compile("(?s)\\s*@(?!interface\\b)[^;{}]*+(?:\\{[^;]*\\))?");

    /**
     * The inputs, without the blank lines and comments between them. If the text only declares types and one has a
     * {@code main} method, a call of it is added.
     */
    public List<String> inputs(String text) {
        List<String> inputs = split(text);
        MainMethod.call(inputs);
        return inputs;
    }

    /** As {@link #inputs}, for an exercise whose check calls the learner's methods. A class that has such methods is not run. */
    public List<String> inputsOfProgram(String text) {
        List<String> inputs = split(text);
        if (!MainMethod.hasOtherMethods(inputs)) {
            MainMethod.call(inputs);
        }
        return inputs;
    }

    /** Whether Enter should start another line, because the last input of the text is not complete. */
    public boolean isUnfinished(String text) {
        String normalized = normalized(text);
        List<String> inputs = splitNormalized(normalized);
        if (inputs.isEmpty()) {
            return false;
        }
        String last = inputs.get(inputs.size() - 1);
        if (JavaSources.of(last).isPresent()) {
            return JavaOutline.of(last).isOpen();
        }
        if (Language.of(last) == Language.JAVA) {
            // With an earlier brace still open, an error has cut the text into several inputs.
            return JavaOutline.of(inputs.stream().allMatch(InputReader::isJava) ? normalized : last)
                            .isOpen()
                    || needsMore(last);
        }
        return continuesBelow(last);
    }

    /** The text that {@link #inputs} reads as these inputs. One that the next would continue gets its semicolon. */
    public static String write(List<String> inputs) {
        StringBuilder text = new StringBuilder();
        for (int index = 0; index < inputs.size(); index++) {
            String input = inputs.get(index);
            boolean runsOn = index + 1 < inputs.size()
                    && isJava(input)
                    && Continuation.continues(
                            input, inputs.get(index + 1).lines().findFirst().orElse(""));
            int end = runsOn ? JavaOutline.of(input).code().length() : input.length();
            text.append(input, 0, end)
                    .append(runsOn ? ";" : "")
                    .append(input.substring(end))
                    .append('\n');
        }
        return text.toString();
    }

    /** Without the byte order mark that some editors on Windows write. */
    public static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static boolean isJava(String input) {
        return Language.of(input) == Language.JAVA;
    }

    /** As {@link #inputs}, but nothing is added. */
    public List<String> split(String text) {
        return splitNormalized(normalized(text));
    }

    private static String normalized(String text) {
        return NormalizedText.of(withoutMark(text)).text();
    }

    private List<String> splitNormalized(String text) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        List<String> inputs = new ArrayList<>();
        int start = 0;
        while (start < lines.size()) {
            boolean isMarked = JavaSources.beginsFile(lines.get(start));
            int sourcesEnd = isMarked ? JavaSources.end(lines, start) : endOfPackage(lines, start);
            if (sourcesEnd > start) {
                // With the comments at the top, line numbers are those of the file.
                inputs.add(join(lines, inputs.isEmpty() && !isMarked ? 0 : start, sourcesEnd));
                start = sourcesEnd;
                continue;
            }
            lines.set(start, PACKAGE.matcher(lines.get(start)).replaceFirst(""));
            boolean isJava = isJava(lines.get(start));
            int end = isJava ? endOfJava(lines, start) : endOfCommand(lines, start);
            String input = join(lines, start, end);
            if (!isJava || !isOnlyComments(input)) {
                inputs.add(input);
            }
            start = end;
        }
        return inputs;
    }

    /** The end of a package declaration with the imports and types after it; {@code start} if there are no such types. */
    private static int endOfPackage(List<String> lines, int start) {
        int end = start;
        int next = PACKAGE.matcher(lines.get(start)).lookingAt() ? start : lines.size();
        while (next < lines.size()) {
            int after = endOfDeclaration(lines, next);
            String java = join(lines, next, after);
            List<String> parts = JavaFile.split(
                    JavaOutline.of(next == start ? PACKAGE.matcher(java).replaceFirst("") : java)
                            .code());
            boolean takesImports = end == start;
            List<String> types = parts.stream()
                    .dropWhile(part -> takesImports && JavaFile.isImport(part))
                    .toList();
            if (!types.stream().allMatch(JavaFile::isType) || java.lines().anyMatch(JavaSources::beginsFile)) {
                break;
            }
            end = types.isEmpty() ? end : after;
            next = after;
        }
        return end;
    }

    private static int endOfDeclaration(List<String> lines, int start) {
        JavaOutline outline = new JavaOutline();
        int end = start;
        while (end < lines.size() && !outline.endsDeclaration()) {
            outline.add(lines.get(end++));
        }
        return end;
    }

    private static boolean isOnlyComments(String java) {
        JavaOutline outline = JavaOutline.of(java);
        return !outline.hasCode() && !outline.isOpen();
    }

    private static int endOfCommand(List<String> lines, int start) {
        StringBuilder command = new StringBuilder(lines.get(start));
        int end = start + 1;
        while (end < lines.size() && continuesBelow(command.toString())) {
            command.append('\n').append(lines.get(end++));
        }
        return end;
    }

    private static boolean continuesBelow(String command) {
        Language language = Language.of(command);
        return (language == Language.KAFKA || language == Language.ZK_SERVER || language == Language.SHELL)
                && ShellCommand.isUnfinished(command);
    }

    private int endOfJava(List<String> lines, int start) {
        int end = start + 1;
        boolean bracesClose = true;
        while (end < lines.size()) {
            // Inside braces the parser is not asked: after an error it would cut a method apart, and the rest of its
            // body
            // would run as statements. If the braces never close, it has to be asked, or one typo would hide the whole
            // rest.
            int closed = bracesClose ? endOfBraces(lines, start, end) : -1;
            bracesClose = closed >= 0;
            end = Math.max(end, closed);
            String java = join(lines, start, end);
            if (end == lines.size() || isOnlyComments(java)) {
                return end;
            }
            int next = nextCodeLine(lines, end);
            if (needsMore(java)) {
                end++;
            } else if (next < lines.size() && Continuation.continues(java, lines.get(next))) {
                end = next + 1;
            } else {
                return end;
            }
        }
        return end;
    }

    /** The first end from {@code least} on at which nothing is open; -1 if there is none. */
    private static int endOfBraces(List<String> lines, int start, int least) {
        JavaOutline outline = new JavaOutline();
        for (int end = start + 1; end <= lines.size(); end++) {
            outline.add(lines.get(end - 1));
            if (end >= least && !outline.isOpen()) {
                return end;
            }
        }
        return -1;
    }

    private static int nextCodeLine(List<String> lines, int from) {
        JavaOutline outline = new JavaOutline();
        for (int line = from; line < lines.size(); line++) {
            outline.add(lines.get(line));
            if (outline.hasCode()) {
                return line;
            }
        }
        return lines.size();
    }

    private boolean needsMore(String java) {
        return ENDS_WITH_ANNOTATION.matcher(JavaOutline.of(java).code()).matches() || needsMoreJava.test(java);
    }

    private static String join(List<String> lines, int start, int end) {
        return String.join("\n", lines.subList(start, end));
    }
}
