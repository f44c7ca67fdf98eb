package quorumbook.repl;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import quorumbook.labs.cluster.Backends;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.cli.Prompt;
import quorumbook.repl.cli.terminal.InteractivePrompt;
import quorumbook.repl.cli.terminal.InteractiveScreen;
import quorumbook.repl.cli.terminal.PlainScreen;
import quorumbook.repl.cli.terminal.ScriptedRun;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Book;
import quorumbook.repl.workbook.Clusters;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Languages;
import quorumbook.repl.workbook.Program;
import quorumbook.repl.workbook.command.Dialogue;
import quorumbook.repl.workbook.command.PlayMode;

/** One sitting: at the prompt from the first screen to the last, or a script on standard input. */
final class Workbook {
    /** In the playground, this command waits for the servers and prints their addresses. */
    private static final String SHOW_PLAYGROUND = "/play";

    private Workbook() {}

    /** Returns the exit code. */
    static int open(RuntimeChoice choice, Prompt.Start start) {
        // Finding the terminal takes as long as all else before the first page.
        FutureTask<Optional<InteractiveScreen>> finding =
                new FutureTask<>(() -> InteractiveScreen.open(System.getenv()));
        inBackground(finding);
        try {
            Places usual = Places.ofThisUser();
            Book book = Book.of(usual, start.course());
            Places places = book.course().isPresent()
                    ? usual.forCourse(book.course().get().name())
                    : usual;
            book.lesson(book.syllabus().first()); // read ahead
            Program program = Program.begin(places, choice);
            Optional<InteractiveScreen> terminal = found(finding);
            return terminal.isEmpty()
                    ? script(program, book, start.playground())
                    : sit(program, book, terminal.get(), start.playground());
        } catch (RuntimeException e) {
            found(finding).ifPresent(InteractiveScreen::close);
            throw e;
        }
    }

    private static Optional<InteractiveScreen> found(FutureTask<Optional<InteractiveScreen>> finding) {
        try {
            return finding.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("looking for a terminal failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static int sit(Program begun, Book book, InteractiveScreen terminal, Optional<ClusterSpec> playground) {
        Places places = begun.places();
        begun.reportTo(terminal);
        try (InteractiveScreen screen = terminal;
                Program program = begun;
                Desk desk = desk(program, book, screen, Optional.of(Journal.at(places.journal())), () -> {
                    sweep(program, screen);
                    return program.clusters();
                });
                PlayMode mode = mode(desk, program, playground)) {
            desk.lookAhead();
            inBackground(desk.classroom()::resume);
            if (playground.isPresent()) {
                return InteractivePrompt.run(new Dialogue(mode), screen, places.typed(), SHOW_PLAYGROUND);
            }
            // Before the page is shown: the first answer waits for it, and another core may be idle.
            inBackground(() -> makeReady(program, desk, screen));
            screen.show(desk.resume());
            return InteractivePrompt.run(new Dialogue(mode), screen, places.typed());
        }
    }

    private static int script(Program begun, Book book, Optional<ClusterSpec> playground) {
        PlainScreen screen = PlainScreen.ofStandardStreams();
        try (Program program = begun;
                Desk desk = desk(program, book, screen, Optional.empty(), program::clusters);
                PlayMode mode = mode(desk, program, playground)) {
            program.sweep(screen);
            Dialogue dialogue = new Dialogue(mode);
            if (playground.isEmpty()) {
                desk.open(book.syllabus().first());
            } else if (dialogue.submit(SHOW_PLAYGROUND) == Turn.FAILED) {
                return Main.TROUBLE;
            }
            return ScriptedRun.run(
                    dialogue, new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        }
    }

    private static PlayMode mode(Desk desk, Program program, Optional<ClusterSpec> playground) {
        return playground.isPresent() ? PlayMode.on(desk, program, playground.get()) : PlayMode.off(desk, program);
    }

    private static Desk desk(
            Program program, Book book, Screen screen, Optional<Journal> journal, Supplier<Clusters> clusters) {
        return new Desk(
                book,
                screen,
                journal,
                () -> ThreadLocalRandom.current().nextLong(Integer.MAX_VALUE),
                clusters,
                Languages.of(program, screen));
    }

    private static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "quorumbook-warming");
        thread.setDaemon(true);
        thread.start();
    }

    /** Tells what it removes above the line that is being typed; the first lab or the first moment to spare begins it. */
    private static void sweep(Program program, Screen screen) {
        List<String> removed = program.sweep();
        if (!removed.isEmpty()) {
            Page.Writing page = Page.writing();
            removed.forEach(sentence -> page.line(Span.faint(sentence)));
            screen.happened(page.done());
        }
    }

    /** What the first lines would otherwise wait for, the soonest first: the learner's Java, a runtime, archives. */
    private static void makeReady(Program program, Desk desk, Screen screen) {
        try {
            desk.languages().warmUp();
            Backends.Chosen chosen = program.chosen();
            screen.happened(
                    Page.of(Span.faint("Servers run as " + chosen.backend().name() + ": " + chosen.why() + ".")));
            sweep(program, screen);
            if (Boolean.getBoolean(Training.TRAINEE)) {
                // For its classes: the trainee itself starts no containers.
                Backends.choose(RuntimeChoice.AUTO);
            } else {
                chosen.backend().warmUp(program.run());
            }
        } catch (ClusterException e) {
            screen.happened(Page.of(Span.bad(String.valueOf(e.getMessage()))));
        }
    }
}
