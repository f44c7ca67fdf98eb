package quorumbook.repl.workbook.program;

import java.util.List;
import java.util.stream.IntStream;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ParsedInput;

/**
 * The example inputs that a lesson offers. They never change the learner's program.
 *
 * @param toTry the inputs of the section "Try your program", which leave the servers as they were
 */
public record Examples(List<String> inputs, List<String> toTry) {
    boolean onlyTriesProgram(String command) {
        return toTry.stream().flatMap(String::lines).anyMatch(command::equals);
    }

    /** Whether the input is an example of this lesson, or some lines of one. Whitespace and semicolons are ignored. */
    public boolean contain(String input) {
        String wanted = compact(input);
        return inputs.stream()
                .filter(example -> compact(example).contains(wanted))
                .anyMatch(example -> {
                    List<String> lines = example.lines().toList();
                    return IntStream.range(0, lines.size())
                            .filter(line -> !lines.get(line).startsWith(" "))
                            .anyMatch(line -> IntStream.rangeClosed(line + 1, lines.size())
                                    .anyMatch(end -> compact(String.join("", lines.subList(line, end)))
                                            .equals(wanted)));
                });
    }

    /** Whether an example declares the same thing as {@code declaration}. */
    boolean declare(ParsedInput declaration) {
        return inputs.stream()
                .flatMap(example -> InputReader.FOR_VALID_JAVA.split(example).stream())
                .map(ParsedInput::of)
                .anyMatch(declaration::redefines);
    }

    private static String compact(String input) {
        return input.replaceAll("// Ctrl-C //.*|[\\s;]", "");
    }
}
