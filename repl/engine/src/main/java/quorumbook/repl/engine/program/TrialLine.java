package quorumbook.repl.engine.program;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.ProgramSource;

/**
 * Java in a program's file that is not part of its class, so that no worker runs it.
 *
 * @param line its first line, counted from 1
 * @param variables the names of those that it declares
 * @param runsWithStatements whether it runs in its place among the file's statements, and not when the program is loaded
 * @param changesProgram whether it changes a variable that the task's methods use
 */
public record TrialLine(int line, List<String> variables, boolean runsWithStatements, boolean changesProgram) {
    private static final int MAX_NAMED = 3;

    public TrialLine {
        variables = variables.stream().sorted().toList();
    }

    /** A warning that marks this line of the program's text. */
    public CompileProblem markIn(String text) {
        if (changesProgram) {
            return LeftOutCode.mark(text, line);
        }
        if (variables.isEmpty()) {
            return CompileProblem.warningAtLine(
                    text, line - 1, Texts.of("this code runs only at the prompt, and not in the check"));
        }
        String names = String.join(", ", variables);
        return CompileProblem.warningAtLine(
                        text, line - 1, Texts.of("{0} is not a field, so the check does not run this line", names))
                .withAdvice(Texts.of("If your methods rely on it, write private before it to make it a field."));
    }

    /** What a failed check says about the first variables among these lines. */
    public static List<String> notes(List<TrialLine> lines) {
        return lines.stream()
                .filter(each -> !each.variables.isEmpty() && !each.changesProgram)
                .limit(MAX_NAMED)
                .map(TrialLine::note)
                .toList();
    }

    /** Every note that a grader could have stored for this text, in translatable form. It only parses. */
    public static Stream<String> possibleNotes(String submission) {
        return new ProgramSource(submission, InputReader.WITHOUT_JSHELL)
                .placed().stream()
                        .filter(each -> each.input().isVariable())
                        .map(each -> new TrialLine(
                                        each.start() + 1,
                                        List.copyOf(each.input().names()),
                                        false,
                                        false)
                                .note());
    }

    private String note() {
        return markIn("").in("", line).withLineAndAdvice();
    }
}
