package quorumbook.repl.workbook.command;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Trouble;
import quorumbook.lessons.LessonException;
import quorumbook.repl.engine.Evaluation;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.Language;
import quorumbook.repl.input.Pipeline;
import quorumbook.repl.input.ShellLines;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Status;
import quorumbook.repl.page.Suggestion;
import quorumbook.repl.workbook.Desk;

/** Gives each typed line to the command, the tool or the Java that it is meant for. */
public final class Dialogue implements Conversation {
    private static final String UNDECODABLE = "That line has bytes that are not text in the terminal's encoding, so it"
            + " was not run. Set the terminal and LANG to UTF-8.";

    private final PlayMode mode;
    /** The lesson's, or the playground's. */
    private volatile Desk desk;

    private final InputReader reader;
    private final Predicate<Command> allowed;
    /** Empty for a submission, where nobody could follow it. */
    private final Optional<ResetAdvice> advice;

    private volatile Optional<Thread> busy = Optional.empty();
    /** How often Ctrl-C was pressed: a line, and each script around it, compares with what it was when it began. */
    private final AtomicInteger interrupts = new AtomicInteger();

    public Dialogue(Desk desk) {
        this(PlayMode.unavailable(desk));
    }

    /** With {@code /play}. The caller closes the mode. */
    public Dialogue(PlayMode mode) {
        this(mode, any -> true, Optional.of(new ResetAdvice()));
    }

    private Dialogue(PlayMode mode, Predicate<Command> allowed, Optional<ResetAdvice> advice) {
        this.advice = advice;
        this.mode = mode;
        this.desk = mode.desk();
        this.reader = new InputReader(java -> mode.desk().languages().isUnfinished(java));
        this.allowed = allowed;
    }

    /**
     * For a submission that somebody else has written: it can neither turn to another exercise, nor read or write files of
     * whoever judges it.
     */
    public static Dialogue unattended(Desk desk) {
        return new Dialogue(PlayMode.unavailable(desk), Allowed::toStrangers, Optional.empty());
    }

    @Override
    public String prompt() {
        return desk.lesson().id().name() + "> ";
    }

    @Override
    public Optional<String> offered() {
        return mode.isOn() ? Optional.empty() : desk.offered();
    }

    @Override
    public boolean isUnfinished(String text) {
        return reader.isUnfinished(text);
    }

    @Override
    public List<String> inputs(String text) {
        return reader.inputs(text);
    }

    @Override
    public Turn submitAll(String text) {
        if (text.indexOf('\uFFFD') >= 0) {
            desk.screen().show(Reply.refused(UNDECODABLE).page());
            return Turn.FAILED;
        }
        List<String> inputs = inputs(text);
        if (!inputs.equals(List.of(text))) {
            // The lesson may have offered all of them as one block.
            desk.taken(text);
        }
        return run(inputs);
    }

    @Override
    public Turn submit(String input) {
        if (input.isBlank()) {
            return Turn.DONE;
        }
        int interruptsBefore = interrupts.get();
        busy = Optional.of(Thread.currentThread());
        mode.web().commands().inputStarted(input.strip());
        try {
            return answer(input.strip());
        } catch (InterruptedException e) {
            desk.screen().show(Page.of(Span.warning("Stopped.")));
            return Turn.FAILED;
        } catch (ClusterException | LessonException | IllegalArgumentException e) {
            if (e instanceof Trouble) {
                desk.troubled(String.valueOf(e.getMessage()));
            }
            desk.screen().show(Page.of(Span.bad(String.valueOf(e.getMessage()))));
            return Turn.FAILED;
        } catch (Exception e) {
            String message = "That went wrong on our side: " + e + ". Please report it.";
            // Stopping an input at a limit can make its I/O throw. The limit then decides who is to blame.
            if (interrupts.get() == interruptsBefore) {
                desk.troubled(message);
            }
            desk.screen().show(Page.of(Span.bad(message)));
            return Turn.FAILED;
        } finally {
            busy = Optional.empty();
            Thread.interrupted();
            mode.web().commands().inputEnded();
            desk = mode.desk();
            desk.over();
        }
    }

    private Turn answer(String input) throws Exception {
        Language language = Language.of(input);
        return switch (language) {
            case COMMAND -> command(input.substring(1));
            case SHELL -> translated(input);
            case ZK_SERVER -> zkServer(input);
            case ZK -> turn(zk(input));
            case KAFKA -> afterMetadataHasSpread(kafka(input));
            case JAVA -> afterMetadataHasSpread(java(input));
        };
    }

    private static Turn turn(boolean worked) {
        return worked ? Turn.DONE : Turn.FAILED;
    }

    private Turn afterMetadataHasSpread(boolean worked) throws InterruptedException {
        if (desk.hasLab()) {
            desk.attempt().letBrokersHear();
        }
        return turn(worked);
    }

    private Turn translated(String input) throws Exception {
        ShellLines.Translation translation = ShellLines.of(input);
        if (translation.equivalent().isEmpty()) {
            desk.screen().show(Reply.refused(translation.message()).page());
            return Turn.FAILED;
        }
        if (!translation.message().isEmpty()) {
            desk.screen().show(Page.of(Span.faint(translation.message())));
        }
        return answer(translation.equivalent().get());
    }

    private Turn zkServer(String input) throws InterruptedException {
        new ZkServerScript(desk, (command, server) -> {
                    desk.typed("/" + command.name() + " " + server);
                    mode.control(command, new Words(server.toString()));
                    advice.ifPresent(ResetAdvice::serversChanged);
                })
                .run(input);
        advice.ifPresent(each -> each.show(desk));
        return Turn.DONE;
    }

    private boolean java(String input) throws InterruptedException {
        desk.typed(input);
        int before = interrupts.get();
        List<OptionalLong> sessions = desk.languages().sessions();
        if (desk.hasLab()) {
            // Waiting for the servers does not count towards the time after which the input was stopped.
            desk.attempt();
        }
        long begun = System.nanoTime();
        Evaluation evaluation = desk.java(input);
        if (interrupts.get() != before) {
            desk.typed().stopped(Duration.ofNanos(System.nanoTime() - begun));
        } else if (evaluation.hadNoEffect() && sessions.equals(desk.languages().sessions())) {
            // The first mention of zk opens a session even so, and in an election that transaction counts.
            desk.typed().dropLast();
        }
        return evaluation.succeeded();
    }

    private boolean zk(String input) throws InterruptedException {
        desk.attempt();
        Pipeline line = Pipeline.parse(input, text -> Variables.expand(desk, text));
        desk.typed(input);
        return desk.languages().zk(line);
    }

    private boolean kafka(String input) throws InterruptedException {
        desk.attempt();
        Pipeline line = Pipeline.parse(input, text -> Variables.expand(desk, text));
        Optional<List<String>> lines = desk.languages().input(line);
        desk.typed(input);
        if (line.inputFile().isPresent()) {
            desk.typed().inlineInput(line.command(), lines.orElseThrow());
        }
        try {
            return desk.languages().kafka(line, lines.map(this::withGivenValues));
        } finally {
            desk.typed().toProgram(desk.languages().typedToTool());
        }
    }

    private List<String> withGivenValues(List<String> lines) {
        return lines.stream()
                .map(line -> Submission.particular(line, desk.given().values()))
                .toList();
    }

    private Turn command(String text) throws Exception {
        String name = new Words(text).first();
        Optional<Command> command = Commands.find(name);
        if (command.isEmpty()) {
            desk.screen().show(Reply.refused(Typos.unknown("/" + name, name)).page());
            return Turn.FAILED;
        }
        if (!allowed.test(command.get()) || !desk.languages().areTrusted() && !Allowed.toStrangers(command.get())) {
            desk.screen()
                    .show(Reply.refused("/" + command.get().name() + " is not allowed in a submission. It may use "
                                    + Allowed.names() + ".")
                            .page());
            return Turn.FAILED;
        }
        if (command.get().isPartOfSubmission()) {
            desk.typed("/" + text);
        } else {
            desk.taken("/" + text);
        }
        String rest = new Words(text).rest();
        Reply reply = mode.run(
                command.get(), new Words(command.get().expandsVariables() ? Variables.expand(desk, rest) : rest));
        if (!reply.page().isEmpty()) {
            desk.screen().show(reply.page());
        }
        advice.ifPresent(each -> each.after(command.get(), desk));
        return reply.scripts().isPresent() ? all(reply.scripts().get()) : reply.turn();
    }

    private Turn all(Reply.Scripts scripts) throws Exception {
        Turn turn = Turn.DONE;
        Optional<String> next = scripts.next();
        while (next.isPresent() && turn != Turn.LEAVE) {
            turn = run(inputs(next.get()));
            // Each line of the script was busy for itself, and is over.
            busy = Optional.of(Thread.currentThread());
            next = turn == Turn.LEAVE ? Optional.empty() : scripts.next();
        }
        return turn;
    }

    /** Runs each input until Ctrl-C is pressed. Returns {@code FAILED} if one of them failed. */
    private Turn run(List<String> inputs) {
        int before = interrupts.get();
        Turn turn = Turn.DONE;
        for (String input : inputs) {
            if (interrupts.get() != before) {
                desk.screen().show(Page.of(Span.warning("The lines after that were not run.")));
                return Turn.FAILED;
            }
            Turn each = submit(input);
            if (each == Turn.LEAVE) {
                return each;
            }
            turn = each == Turn.FAILED ? each : turn;
        }
        return turn;
    }

    @Override
    public void interrupt() {
        interrupts.incrementAndGet();
        if (!mode.desk().languages().interrupt()) {
            busy.ifPresent(Thread::interrupt);
        }
    }

    @Override
    public List<Suggestion> complete(String input, int cursor) {
        return new Completing(desk).of(input, cursor, Language.of(input));
    }

    @Override
    public Optional<Page> explain(String input, int cursor) {
        if (Language.of(input) == Language.JAVA) {
            return desk.vocabulary().explain(input, cursor);
        }
        if (Language.of(input) == Language.COMMAND) {
            return Commands.find(new Words(input.strip().substring(1)).first()).map(HelpCommand::page);
        }
        return Optional.empty();
    }

    @Override
    public Optional<RemoteCommands> remoteCommands() {
        return mode.web().isOpen() ? Optional.of(mode.web().commands()) : Optional.empty();
    }

    @Override
    public Status status() {
        return StatusLine.of(mode.desk());
    }
}
