package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.CompileErrors;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.engine.result.CompileProblem;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ProgramSource;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.LearnerProgram;
import quorumbook.repl.workbook.OpenLesson;
import quorumbook.repl.workbook.Workbook;

/** The steps that commands take with the open exercise's program, as it is saved at one moment. */
final class SavedProgram {
    private final OpenLesson lesson;
    private final LearnerProgram program;
    private final ProgramSource source;

    SavedProgram(Workbook workbook) {
        this.lesson = workbook.lesson();
        this.program = workbook.openProgram().orElseThrow();
        this.source = program.saved();
    }

    /** Returns false if there is a program, and its errors were shown. */
    static boolean loadIfWritten(Workbook workbook) throws InterruptedException {
        return workbook.openProgram().isEmpty()
                || workbook.programs().origin(workbook.lesson().id()).isEmpty()
                || new SavedProgram(workbook).load();
    }

    ProgramSource source() {
        return source;
    }

    private boolean load() throws InterruptedException {
        return program.load(lesson.session(), source);
    }

    /** Empty if a check can call the program. Otherwise the last report is forgotten, because it describes older code. */
    Page errors() {
        List<CompileProblem> errors = program.errors(source);
        lesson.noteCompilation(errors.isEmpty());
        if (errors.isEmpty()) {
            return Page.empty();
        }
        lesson.session().forgetReport();
        lesson.offer("/edit");
        return CompileErrors.page(errors)
                .then(Page.of(Span.plain("Your program cannot be checked yet. /edit opens it at the first error.")));
    }

    /** Shows the errors. If there are none, it runs the file's statements and commands. */
    Reply afterEdit() {
        Page errors = errors();
        if (!errors.isEmpty()) {
            return Reply.failed(errors);
        }
        lesson.endOffer();
        lesson.session()
                .screen()
                .show(Page.of(Span.good(Texts.of(
                        "{0} is saved and compiles. /check tests it.",
                        program.file().name()))));
        return Reply.run(actions(true));
    }

    /**
     * The statements and commands of the file that this attempt has not run. A grader runs them too.
     *
     * @param allStatements whether Java runs again, to try the changed code
     */
    String actions(boolean allStatements) {
        List<String> all = ParsedInput.texts(source.actions());
        List<String> added = lesson.edits().orElseThrow().noteRun(all);
        return InputReader.write(all.stream()
                .filter(text -> Language.of(text) != Language.COMMAND
                        || Command.in(text).filter(Command::isSaved).isPresent())
                .filter(text -> added.contains(text) || (allStatements && Language.of(text) == Language.JAVA))
                .toList());
    }

    /** Loads the program and names it. Returns false if it has shown why it cannot. */
    boolean beginCheck() throws InterruptedException {
        if (!load()) {
            lesson.session().forgetReport();
            return false;
        }
        program.noteChecked(lesson.session(), source);
        String name = program.file().name();
        lesson.session()
                .screen()
                .show(Page.of(Span.faint(program.copiedFrom(source)
                        .map(other -> Texts.of("Checking {0}, copied from {1} when you opened it.", name, other))
                        .orElseGet(() -> Texts.of("Checking {0} as it is saved.", name)))));
        return true;
    }
}
