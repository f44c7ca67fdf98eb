package quorumbook.repl.workbook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.attempt.Typed;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.input.JavaSources;
import quorumbook.repl.input.JavaWords;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.input.SubmittedProgram;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Writes to a program's file what the learner declares, opens or drops at the prompt during one attempt. */
public final class ProgramEdits {
    private final LearnerProgram program;
    private final LessonId lesson;
    private final AttemptSession session;
    private final Reading reading;

    /** The declarations that this attempt has put into the file. Replacing one of them needs no copy. */
    private final Set<String> entered = new HashSet<>();

    /** Those of an opened file that are in the program already, and are still to be run. */
    private final List<ParsedInput> opening = new ArrayList<>();

    /** The file's statements and commands that this attempt has run. */
    private final Set<String> run = new HashSet<>();

    private String pasted = "";
    private boolean wasLoaded;
    private boolean hasNamedFile;

    ProgramEdits(LearnerProgram program, AttemptSession session, Reading reading) {
        this.program = program;
        this.lesson = reading.id();
        this.session = session;
        this.reading = reading;
    }

    /** The text that the next inputs come from. It has the comments between them. */
    public void setPastedText(String text) {
        pasted = Starter.withoutTask(text);
        opening.clear();
    }

    boolean hasEntered(String input) {
        return entered.contains(input) || entered.contains(input + ";");
    }

    /** Returns those of the file's actions that are new since the last call. */
    public List<String> noteRun(List<String> actions) {
        List<String> added =
                actions.stream().filter(each -> !run.contains(each)).toList();
        run.clear();
        run.addAll(actions);
        return added;
    }

    /** Whether the file holds this input, or a later version of it. Running it again would undo the learner's edits. */
    public boolean belongsToFile(ParsedInput input) {
        return input.isDeclaration()
                && (entered.contains(input.terminated())
                        || (!reading.isExample(input.text())
                                && (!input.isVariable()
                                        || program.saved().declarations().stream()
                                                .anyMatch(input::redefines))));
    }

    /** Loads the saved program if the input uses it. Returns false if the input must not run, because the program has errors. */
    boolean beforeJava(String source) throws InterruptedException {
        ParsedInput input = ParsedInput.of(source);
        if (!opening.isEmpty()) {
            return true;
        }
        ProgramSource saved = program.saved();
        List<ParsedInput> users = Stream.concat(Stream.of(input), program.helpersOf(List.of(input)).stream())
                .toList();
        List<ParsedInput> used = Stream.concat(
                        saved.declarations().stream(), program.loader().fromFile(lesson).stream())
                .filter(each -> !input.redefines(each) && users.stream().anyMatch(user -> user.needs(each)))
                .filter(each -> !reading.isExample(source) || !(each.isImport() || reading.examplesDeclare(each)))
                .toList();
        // A declaration may be the repair of the errors, and an import with a star may not be needed at all.
        boolean runsDespiteErrors = belongsToFile(input) || used.stream().allMatch(ParsedInput::isImport);
        boolean canRun = used.isEmpty()
                || (runsDespiteErrors && !program.compileErrors(saved).isEmpty())
                || program.load(session, saved);
        wasLoaded = program.isLoaded(session, saved);
        return canRun;
    }

    void afterJava(String source, Evaluation evaluation) {
        ParsedInput input = ParsedInput.of(source);

        if (evaluation.succeeded()) {
            program.loader().noteReplaced(lesson, input);
        }
        if (opening.remove(input)) {
            program.loader().noteDefined(lesson, List.of(input));
            wasLoaded &= evaluation.succeeded();
            noteLoadedIfComplete(program.saved());
        } else if (!reading.isExample(source) && !run.contains(input.text())) {
            snippetsOf(input, evaluation).stream()
                    .filter(each ->
                            each.isDeclaration() && (evaluation.succeeded() || !(each.isImport() || each.isVariable())))
                    .forEach(each -> add(each, evaluation));
        }
        program.loader()
                .storeHelpers(lesson, source, program.helpersOf(program.saved().inputs()));
    }

    /** One line may have several declarations and statements. */
    private static List<ParsedInput> snippetsOf(ParsedInput input, Evaluation evaluation) {
        List<ParsedInput> snippets = evaluation.results().stream()
                .map(Result::source)
                .map(String::strip)
                .filter(each -> !each.isEmpty() && LessonDefinitions.isWrittenIn(input.text(), each))
                .distinct()
                .map(ParsedInput::of)
                .toList();
        return snippets.size() > 1
                        && evaluation.succeeded()
                        && JavaSources.of(input.text()).isEmpty()
                ? snippets
                : List.of(input);
    }

    private void add(ParsedInput input, Evaluation evaluation) {
        ProgramSource before = program.saved();
        List<ParsedInput> added = new ArrayList<>(belongsToFile(input) ? List.of(input) : List.of());
        added.addAll(typedVariablesOf(
                Stream.concat(before.declarations().stream(), added.stream()).toList()));
        if (added.isEmpty()) {
            return;
        }
        ProgramSource after = change(text -> {
            ProgramSource next = text;
            for (ParsedInput each : added) {
                next = next.with(each, ProgramSource.commentsAbove(each, pasted), supersededBy(each, next));
            }
            return next;
        });
        added.forEach(each -> entered.add(each.terminated()));
        program.loader().noteDefined(lesson, added);
        wasLoaded &= evaluation.succeeded();
        noteLoadedIfComplete(after);
        if (!hasNamedFile && session.screen().isAttended()) {
            hasNamedFile = true;
            show(Span.faint(Texts.of(
                    "This is now part of your program, {0}. /edit shows it.",
                    program.file().name())));
        }
    }

    /** Loading the file again would run the initializers again, and reset the variables that the learner is working with. */
    private void noteLoadedIfComplete(ProgramSource saved) {
        if (wasLoaded && program.loader().fromFile(lesson).equals(Set.copyOf(saved.declarations()))) {
            program.loader().noteLoaded(session, saved.declarations());
        }
    }

    /** Most typed variables are experiments. One joins the file when the program uses it. */
    private List<ParsedInput> typedVariablesOf(List<ParsedInput> declarations) {
        return program.helpersOf(declarations).stream()
                .filter(each -> each.isVariable()
                        && session.typed().all().stream()
                                .map(Typed::text)
                                .anyMatch(typed ->
                                        LessonDefinitions.isWrittenIn(typed, each.text()) && !reading.isExample(typed)))
                .toList();
    }

    /** A class with all of the task's methods replaces them. A method of the starter, or one with errors, also gives way to an overload. */
    private Predicate<ParsedInput> supersededBy(ParsedInput declaration, ProgramSource text) {
        Set<String> methods = new HashSet<>(declaration.methods());
        if (!declaration.isMethod()) {
            methods.retainAll(methods.containsAll(program.requiredNames()) ? program.requiredNames() : Set.of());
        }
        return old -> old.isMethod()
                && methods.containsAll(old.names())
                && (isFromStarter(old)
                        || (!old.needs(declaration)
                                && !declaration.needs(old)
                                && (!declaration.isMethod()
                                        || program.compileErrors(text).stream()
                                                .anyMatch(error -> text.inputAt(error.line())
                                                        .equals(Optional.of(old))))));
    }

    private boolean isFromStarter(ParsedInput declaration) {
        return program.starter().declarations().contains(declaration);
    }

    /** Removes the declarations of that name from the file, and tells whether it had any. */
    boolean drop(String name) {
        Predicate<ParsedInput> isNamed = each -> each.names().contains(name);
        boolean isInFile = program.saved().declarations().stream().anyMatch(isNamed);
        change(text -> text.without(isNamed));
        return isInFile;
    }

    /**
     * Prepares for running another file. If that is a whole program, it replaces this one and keeps its line numbers. Otherwise its
     * declarations are added as they run, like typed ones.
     */
    public void beforeOpening(Path file, String text) throws InterruptedException {
        String earlierVersion = program.noteOpened(file.toAbsolutePath().normalize(), text);
        setPastedText(text);
        ProgramSource opened = program.parse(SubmittedProgram.of(text).program());
        List<ParsedInput> earlier = program.parse(earlierVersion).declarations();
        earlier.forEach(each -> entered.add(each.terminated()));
        if (!isWholeProgram(opened, earlierVersion)) {
            // What was deleted from that file must not be checked.
            write(
                    saved -> saved.without(each -> earlier.contains(each)
                            && opened.declarations().stream().noneMatch(each::redefines)),
                    (before, after) -> true);
            return;
        }
        session.awaitReady();
        // Commands and statements run once. After a syntax error, what looks like a statement may be part of a method.
        List<ParsedInput> declarations = opened.declarations();
        boolean keepsAllJava = isBroken(opened);
        ProgramSource code = opened.map(
                each -> declarations.contains(each) || (keepsAllJava && Language.of(each.text()) == Language.JAVA)
                        ? each.text()
                        : "");
        write(any -> code, (before, after) -> !before.text().lines().allMatch(earlierVersion::contains));
        program.unloadFor(code);
        session.interpreters().files().add(program.file().name(), code.text());
        opening.addAll(code.declarations());
        wasLoaded = true;
        program.noteCopied(String.valueOf(file.getFileName()), code);
        code.declarations().forEach(each -> entered.add(each.terminated()));
    }

    private boolean isBroken(ProgramSource opened) {
        return opened.inputs().stream()
                        .anyMatch(each -> !each.isDeclaration() && each.text().contains("{"))
                && program.compileErrors(opened).stream().anyMatch(CompileProblem::isSyntaxError);
    }

    private boolean isWholeProgram(ProgramSource opened, String earlierVersion) {
        List<ParsedInput> parts = opened.declarations();
        List<ParsedInput> others = program.saved().declarations().stream()
                .filter(each -> parts.stream().noneMatch(each::redefines) && !earlierVersion.contains(each.text()))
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

    /** Replaces the whole program by that code, below the task. */
    public void replaceWith(String code) {
        write(any -> program.parse(program.starter().withTask(code)), (before, after) -> true);
    }

    /** In a later stage of a project, that is the program of the stage before. */
    public void replaceWithStarter() throws IOException {
        replaceWith(program.file().renewStart());
    }

    private ProgramSource change(UnaryOperator<ProgramSource> change) {
        return write(
                change,
                (before, after) -> before.declarations().stream()
                        .anyMatch(each -> !after.declarations().contains(each)
                                && !entered.contains(each.terminated())
                                && !isFromStarter(each)));
    }

    /** Applies the change to the latest text, again if another editor saves meanwhile. It first keeps a copy if work would be lost. */
    private ProgramSource write(
            UnaryOperator<ProgramSource> change, BiPredicate<ProgramSource, ProgramSource> losesWork) {
        ProgramFile file = program.file();
        while (true) {
            ProgramSource before = program.saved();
            ProgramSource after = change.apply(before);
            if (after.text().equals(before.text())) {
                return after;
            }
            boolean needsCopy = program.hasOwnCode() && losesWork.test(before, after);
            try {
                if (needsCopy) {
                    show(Span.plain(Texts.of(
                            "The earlier text of your program is saved as {0}.", file.keepCopy(before.text()))));
                }
                if (file.save(after.text(), ProgramFile.Saved.of(before.text()).version())
                        .isPresent()) {
                    return after;
                }
            } catch (IOException e) {
                file.keepInMemory(after.text(), before.text());
                show(Span.warning(Texts.of(
                        "Your program cannot be stored ({0}). It stays in memory until you exit; /save FILE writes it elsewhere.",
                        Submission.why(e))));
                return after;
            }
        }
    }

    private void show(Span message) {
        session.screen().show(Page.of(message));
    }
}
