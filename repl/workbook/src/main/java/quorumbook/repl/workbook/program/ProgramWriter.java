package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.LearnerFiles;
import quorumbook.repl.input.Declaration;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/**
 * Writes every change that the prompt makes to a program's file. It reports each change in one line, with the command that undoes it. The
 * set-up of a variable is the statements that initialize it.
 */
record ProgramWriter(
        ProgramFile file, Supplier<ProgramSource> saved, Function<ProgramSource, ProgramLayout> layout, Screen screen) {
    /** Adds typed set-up statements and the variables that were typed between them, as one change. */
    void addSetUp(List<TypedScript.Addition> additions, Function<ParsedInput, List<String>> comments) {
        String variables = additions.stream()
                .flatMap(each -> Stream.concat(
                        each.input().names().stream(), each.setsUp().stream().sorted()))
                .distinct()
                .collect(Collectors.joining(", "));
        write(
                before -> SourceEdits.withSetUp(layout.apply(before), additions, comments),
                before -> Texts.of(
                        "Added the set-up of {0} to {1}. To undo: {2}",
                        variables, file.name(), backUpAndBuildUndoCommand(before)));
    }

    /** Writes a typed declaration or block to the file. {@code superseded} selects further inputs of the file that it replaces. */
    ProgramSource declare(ParsedInput typed, List<String> comments, Predicate<ParsedInput> superseded) {
        Predicate<ParsedInput> isReplaced = superseded.or(typed::redefines);

        return write(
                before -> SourceEdits.with(
                        replacesVariable(before, typed) ? SourceEdits.preparedFor(layout.apply(before), typed) : before,
                        typed,
                        comments,
                        superseded),
                before -> {
                    if (replacesVariable(before, typed)
                            && !layout.apply(before).setUpOf(typed.names()).isEmpty()) {
                        return replacedSetUpMessage(typed, before);
                    }
                    if (!typed.isDeclaration()) {
                        return Texts.of(
                                "Wrote the initializer block to {0}. To undo: {1}",
                                file.name(), backUpAndBuildUndoCommand(before));
                    }
                    if (before.inputs().stream().anyMatch(isReplaced)) {
                        String replaced = names(
                                before,
                                before.inputs().stream()
                                        .filter(isReplaced)
                                        .flatMap(each -> each.declarations().stream()
                                                .filter(old -> superseded.test(each) || typed.replaces(old))));
                        return Texts.of(
                                "Replaced {0} in {1}. To undo: {2}",
                                replaced, file.name(), backUpAndBuildUndoCommand(before));
                    }
                    String sameNamed =
                            labels(declared(before).filter(each -> typed.names().contains(each.name())));
                    return sameNamed.isEmpty()
                            ? Texts.of(
                                    "Added {0} to {1}. To undo: {2}",
                                    names(before, typed.declarations().stream()),
                                    file.name(),
                                    "/drop " + String.join(" ", typed.names()))
                            : Texts.of(
                                    "Added {0} to {1}, which still has {2} too. To undo: {3}",
                                    labels(typed.declarations().stream()),
                                    file.name(),
                                    sameNamed,
                                    backUpAndBuildUndoCommand(before));
                });
    }

    private String replacedSetUpMessage(ParsedInput variable, ProgramSource before) throws IOException {
        ProgramLayout old = layout.apply(before);
        String name = labels(variable.declarations().stream());
        List<String> remainingSetUp = old.setUpOf(variable.names()).stream()
                .filter(each -> !old.setUpOnlyOf(variable.names()).contains(each))
                .map(each -> each.input().text().lines().findFirst().orElse(""))
                .toList();
        return remainingSetUp.isEmpty()
                ? Texts.of(
                        "Replaced {0} in {1}, and removed its earlier set-up. To undo: {2}",
                        name, file.name(), backUpAndBuildUndoCommand(before))
                : Texts.of(
                        "Replaced {0} in {1}. Of its set-up, only \"{2}\" stays and changes it again, because another variable needs that too. To undo: {3}",
                        name, file.name(), String.join(" ", remainingSetUp), backUpAndBuildUndoCommand(before));
    }

    private static boolean replacesVariable(ProgramSource program, ParsedInput typed) {
        return typed.isVariable() && program.declarations().stream().anyMatch(typed::redefines);
    }

    /** Removes declarations. A variable's set-up statements are removed with it. */
    void remove(Predicate<Declaration> removed) {
        write(
                before -> {
                    Set<String> names = declared(before)
                            .filter(removed)
                            .map(Declaration::name)
                            .collect(Collectors.toSet());
                    return SourceEdits.without(SourceEdits.withoutSetUpOf(layout.apply(before), names), removed);
                },
                before -> Texts.of(
                        "Removed {0} from {1}. To undo: {2}",
                        names(before, declared(before).filter(removed)),
                        file.name(),
                        backUpAndBuildUndoCommand(before)));
    }

    void replaceAll(ProgramSource next) {
        write(
                any -> next,
                before ->
                        Texts.of("Replaced all of {0}. To undo: {1}", file.name(), backUpAndBuildUndoCommand(before)));
    }

    static Stream<Declaration> declared(ProgramSource program) {
        return program.inputs().stream().flatMap(each -> each.declarations().stream());
    }

    static String labels(Stream<Declaration> declarations) {
        return declarations.map(Declaration::label).distinct().collect(Collectors.joining(", "));
    }

    /** The names for a message. Parameters are shown only for an overloaded method, so that the message fits on one line. */
    private static String names(ProgramSource program, Stream<Declaration> declarations) {
        Predicate<Declaration> isOverloaded =
                one -> declared(program).anyMatch(each -> each.name().equals(one.name()) && !each.replaces(one));
        return declarations
                .map(each -> isOverloaded.test(each) ? each.label() : each.name())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Backs up {@code before}, unless it is the file's initial text, and returns the command that restores it. */
    private String backUpAndBuildUndoCommand(ProgramSource before) throws IOException {
        if (file.isInitialText(before.text())) {
            return "/edit --starter";
        }
        Path copy = file.keepCopy(before.text());
        Path name = Objects.requireNonNull(copy.getFileName());
        return "/open " + (file.resolve(name).equals(copy) ? name : copy);
    }

    @FunctionalInterface
    private interface Announcement {
        String message(ProgramSource before) throws IOException;
    }

    /** Applies the edit to the latest text, and retries if another editor saves meanwhile. */
    private ProgramSource write(UnaryOperator<ProgramSource> edit, Announcement announcement) {
        while (true) {
            ProgramSource before = saved.get();
            ProgramSource after = edit.apply(before);
            if (after.text().equals(before.text())) {
                return after;
            }
            try {
                // Building the announcement also saves the copy for undo, which must exist before the file changes.
                String line = announcement.message(before);
                if (file.save(after.text(), ProgramFile.Saved.of(before.text()).version())
                        .isPresent()) {
                    screen.show(Page.of(Span.plain(line)));
                    return after;
                }
            } catch (IOException e) {
                file.keepInMemory(after.text(), before.text());
                screen.show(Page.of(Span.warning(Texts.of(
                        "Your program cannot be stored ({0}). It stays in memory until you exit; /save FILE writes it elsewhere.",
                        LearnerFiles.describeFailure(e)))));
                return after;
            }
        }
    }
}
