package quorumbook.repl.workbook.program;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.CompileErrors;
import quorumbook.repl.engine.program.TrialLine;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Tells the learner that typed code has left the program with an error, and shows its warnings. */
public final class ProgramNotices {
    private final LearnerProgram program;

    /** The statements that were typed since the variables that they use were declared. */
    private final Set<ParsedInput> statements = new LinkedHashSet<>();

    /** The lines of code whose warnings were shown. */
    private final Set<String> warnedLines = new HashSet<>();

    private boolean hasChanged;
    private boolean hasUsedProgram;

    ProgramNotices(LearnerProgram program) {
        this.program = program;
    }

    void noteChanged() {
        hasChanged = true;
    }

    void noteTyped(ParsedInput input) {
        if (input.isVariable()) {
            statements.removeIf(each -> each.needs(input));
        } else if (!input.isDeclaration()) {
            statements.add(input);
            hasUsedProgram |= program.saved().declarations().stream().anyMatch(input::needs);
        }
    }

    /** What is new since the last call. */
    Page afterTyping() {
        Optional<ProgramSource> saved = hasChanged || hasUsedProgram ? program.readable() : Optional.empty();
        List<CompileProblem> errors =
                saved.filter(any -> hasChanged).map(program::compileErrors).orElse(List.of());
        hasChanged = false;
        hasUsedProgram = false;
        if (errors.isEmpty()) {
            return saved.map(this::newWarnings).orElse(Page.empty());
        }
        CompileProblem first = errors.get(0);
        return Page.of(Span.warning(
                Texts.of("{0} does not compile now. Line {1}: {2}", first.file(), first.line(), first.summary())));
    }

    /** A failure may be due to a variable that the learner takes for a field. */
    public Page trialVariables(ProgramSource saved) {
        return TrialLine.notes(program.layout(saved).trialLines()).stream()
                .map(note -> Page.of(Span.warning(note)))
                .reduce(Page.empty(), Page::then);
    }

    /** All warnings about the file, also those that were shown before. A typed statement has had its warning. */
    public Page warnings(ProgramSource saved) {
        warnedLines.clear();
        statements.clear();
        return newWarnings(saved);
    }

    private Page newWarnings(ProgramSource saved) {
        // A statement that the file has was moved into a method, or gets its warning there.
        statements.removeIf(each -> LessonDefinitions.isWrittenIn(saved.text(), each.text()));
        String typed = statements.stream()
                .filter(each -> saved.declarations().stream().anyMatch(each::needs))
                .map(each -> "\n" + each.text() + "\n;")
                .collect(Collectors.joining());
        List<CompileProblem> warnings = Stream.concat(
                        program.warnings(saved.text() + typed).stream(), program.snippetWarnings(saved.text()).stream())
                .filter(each -> !warnedLines.contains(each.lineText()))
                .map(each -> each.from() < saved.text().length() ? each : each.in(""))
                .toList();
        warnings.forEach(each -> warnedLines.add(each.lineText()));
        return CompileErrors.warnings(warnings);
    }
}
