package quorumbook.repl.workbook.command;

import java.util.Optional;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.Playground;
import quorumbook.repl.workbook.Program;

/** Switches the prompt between the lesson and the playground, and decides which of the two a command is for. */
public final class PlayMode implements AutoCloseable {
    private final Desk lesson;
    private final Optional<Program> program;
    // The status line reads it from a thread of its own.
    private volatile Optional<Playground> playground = Optional.empty();
    private boolean lessonIsOpen = true;
    private final WebControl web = new WebControl();

    private PlayMode(Desk lesson, Optional<Program> program) {
        this.lesson = lesson;
        this.program = program;
    }

    /** Begins at the open lesson. */
    public static PlayMode off(Desk lesson, Program program) {
        return new PlayMode(lesson, Optional.of(program));
    }

    /** Begins in the playground. The desk has no open lesson, and gets one only if the user asks for it. */
    public static PlayMode on(Desk unopened, Program program, ClusterSpec cluster) {
        PlayMode mode = off(unopened, program);
        mode.lessonIsOpen = false;
        mode.start(cluster);
        return mode;
    }

    static PlayMode unavailable(Desk lesson) {
        return new PlayMode(lesson, Optional.empty());
    }

    boolean isOn() {
        return playground.isPresent();
    }

    /** The desk that input goes to. */
    Desk desk() {
        return playground.map(Playground::desk).orElse(lesson);
    }

    WebControl web() {
        return web;
    }

    Reply run(Command command, Words words) throws Exception {
        if (command instanceof WebCommand && program.isPresent()) {
            return web.run(lesson, this::desk, words);
        }
        if (command instanceof PlayCommand && (!isOn() || !words.isEmpty())) {
            start(PlayOptions.parse(words).cluster());
        }
        if (!isOn()) {
            return command.run(lesson, words);
        }
        if (command instanceof NodeCommand node) {
            return control(node, words);
        }
        return switch (command.name()) {
            case "check", "hint", "answer", "predict", "watch", "save", "submit", "skip", "next" ->
                Reply.refused("The playground has no exercise. /back goes to your lesson.");
            case "lessons", "progress", "join", "ask", "leave" -> command.run(lesson, words);
            case "back" -> Reply.done(leave().then(lessonIsOpen ? lesson.again() : resume()));
            case "goto" -> leaveIfDone(command.run(lesson, words));
            case "exit" -> lessonIsOpen ? command.run(lesson, words) : Reply.leave(Page.of(Span.plain("Goodbye.")));
            case "reset", "retry" -> reset();
            default -> command.run(desk(), words);
        };
    }

    /** Runs a command that may start or end servers. */
    Reply control(NodeCommand command, Words words) throws InterruptedException {
        playground.ifPresent(Playground::freePorts);
        try {
            return command.run(desk(), words);
        } finally {
            playground.ifPresent(Playground::occupyPorts);
        }
    }

    private void start(ClusterSpec cluster) {
        Program running = program.orElseThrow(() -> new IllegalArgumentException("/play works only at the prompt."));
        endPlayground();
        playground = Optional.of(new Playground(running, lesson.book(), lesson.screen(), cluster));
    }

    /** It waits, because new servers have new ports. */
    private Reply reset() throws InterruptedException {
        playground.ifPresent(Playground::freePorts);
        desk().beginAgain(Desk.Values.SAME);
        return Reply.done(Page.of(Span.good("A clean cluster."))
                .then(PlayCommand.addresses(desk().attempt().cluster())));
    }

    private Page resume() {
        lessonIsOpen = true;
        return lesson.resume();
    }

    private Reply leaveIfDone(Reply opened) {
        if (opened.turn() != Turn.DONE) {
            return opened;
        }
        lessonIsOpen = true;
        return Reply.done(leave().then(opened.page()));
    }

    private Page leave() {
        endPlayground();
        return Page.of(Span.faint("The playground's servers have ended."));
    }

    /** Ends the live page and the playground, if there are any. */
    @Override
    public void close() {
        try {
            web.close();
        } finally {
            endPlayground();
        }
    }

    private void endPlayground() {
        Optional<Playground> open = playground;
        playground = Optional.empty();
        open.ifPresent(Playground::close);
    }
}
