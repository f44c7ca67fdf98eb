package quorumbook.repl.workbook.program;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.input.JavaWords;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.input.SubmittedProgram;

/** Decides what becomes of a program when the learner opens another file. */
public final class OtherFiles {
    private final LearnerProgram program;

    /** The last version of each file. */
    private final Map<Path, Version> versions = new HashMap<>();

    /**
     * @param copy the program that it becomes, with its line numbers; empty if it is only a part of one
     * @param deleted the declarations that only its previous version had
     */
    record Version(ProgramSource source, Optional<ProgramSource> copy, List<ParsedInput> deleted) {}

    OtherFiles(LearnerProgram program) {
        this.program = program;
    }

    /** The name of the opened file of which this program is a copy. */
    public Optional<String> originOf(ProgramSource saved) {
        return versions.entrySet().stream()
                .filter(each -> each.getValue().copy().map(ProgramSource::text).equals(Optional.of(saved.text())))
                .map(each -> String.valueOf(each.getKey().getFileName()))
                .findFirst();
    }

    Version open(Path file, String text) {
        Path key = file.toAbsolutePath().normalize();
        List<ParsedInput> earlier = Optional.ofNullable(versions.get(key))
                .map(last -> last.source().declarations())
                .orElse(List.of());
        ProgramSource opened = program.parse(SubmittedProgram.of(text).program());
        Version version = new Version(
                opened,
                isWholeProgram(opened, earlier) ? Optional.of(copyOf(opened)) : Optional.empty(),
                earlier.stream()
                        .filter(each -> opened.declarations().stream().noneMatch(each::redefines))
                        .toList());
        versions.put(key, version);
        return version;
    }

    /** Commands and statements run once, and are left out. One that gets a warning stays, so that the learner can move it. */
    private ProgramSource copyOf(ProgramSource opened) {
        List<ParsedInput> warned = program.withWarnings(opened);
        // After a syntax error, what looks like a statement may be part of a method.
        boolean keepsAllJava = isBroken(opened);
        List<ParsedInput> declarations = program.layout(opened).declarations();
        Predicate<ParsedInput> stays = each -> declarations.contains(each)
                || each.isInitializerBlock()
                || warned.contains(each)
                || (keepsAllJava && Language.of(each.text()) == Language.JAVA);
        return opened.map(each -> stays.test(each) ? each.text() : "");
    }

    private boolean isBroken(ProgramSource opened) {
        return opened.inputs().stream()
                        .anyMatch(each -> !each.isDeclaration()
                                && !each.isInitializerBlock()
                                && each.text().contains("{"))
                && program.compileErrors(opened).stream().anyMatch(CompileProblem::isSyntaxError);
    }

    private boolean isWholeProgram(ProgramSource opened, List<ParsedInput> earlier) {
        List<ParsedInput> parts = opened.declarations();
        List<ParsedInput> others = program.saved().declarations().stream()
                .filter(each -> parts.stream().noneMatch(each::redefines) && !earlier.contains(each))
                .filter(each -> Collections.disjoint(each.names(), program.requiredNames()))
                .toList();
        Set<String> methods = (isBroken(opened)
                        ? new JavaWords(opened.text()).names()
                        : parts.stream().flatMap(each -> each.methods().stream()))
                .collect(Collectors.toSet());
        // A script may check several versions, or move to another lesson.
        boolean isScript = opened.inputs().stream()
                .limit(parts.isEmpty() ? 0 : opened.inputs().lastIndexOf(parts.get(parts.size() - 1)))
                .flatMap(each -> Command.in(each.text()).stream())
                .anyMatch(command -> !command.isSaved());
        return !isScript
                && !methods.isEmpty()
                && (program.requiredNames().isEmpty() ? others.isEmpty() : methods.containsAll(program.requiredNames()))
                && (ParsedInput.neededBy(parts, others).isEmpty()
                        || program.compileErrors(opened).isEmpty());
    }
}
