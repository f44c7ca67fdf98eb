package quorumbook.repl.workbook.program;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.engine.program.TrialLine;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;

/**
 * A program's inputs, by when they run.
 *
 * @param trialLines as the compiler has decided
 */
public record ProgramLayout(ProgramSource source, List<TrialLine> trialLines) {
    /** Those that loading the program defines. */
    List<ParsedInput> declarations() {
        return source.placed().stream()
                .filter(each -> each.input().isDeclaration() && !runsWithStatements(each))
                .map(ProgramSource.Placed::input)
                .toList();
    }

    /** The other inputs, which run in their order. */
    public List<ParsedInput> actions() {
        return source.inputs().stream()
                .filter(Predicate.not(declarations()::contains))
                .toList();
    }

    /** Whether the program has this variable or block, and workers run it. */
    boolean hasMember(ParsedInput input) {
        return source.placed().stream()
                .anyMatch(each -> each.input().equals(input)
                        && trialLinesIn(each).findAny().isEmpty());
    }

    private boolean runsWithStatements(ProgramSource.Placed input) {
        return trialLinesIn(input)
                .filter(TrialLine::runsWithStatements)
                .flatMap(each -> each.variables().stream())
                .collect(Collectors.toSet())
                .containsAll(input.input().names());
    }

    private Stream<TrialLine> trialLinesIn(ProgramSource.Placed input) {
        return trialLines.stream().filter(each -> input.start() < each.line() && each.line() <= input.end());
    }
}
