package quorumbook.repl.cli.terminal;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/** Replaces the terminal when the learner has only the web page. All input comes from that page, and output goes to a log. */
public final class PageOnlyScreen implements Screen {
    private final Screen log;
    private volatile RemoteCommands commands = new RemoteCommands();
    private volatile Runnable interrupt = () -> {};

    public PageOnlyScreen(Screen log) {
        this.log = log;
    }

    /** Runs the inputs that arrive from the web page, which must already be open, until {@code /exit}. */
    public void serve(Conversation conversation) {
        commands = conversation.remoteCommands().orElseThrow();
        interrupt = () -> DaemonThreads.start("interrupt", conversation::interrupt);
        commands.onStop(() -> {
            interrupt.run();
            return true;
        });
        InputResult turn = InputResult.DONE;
        while (turn != InputResult.LEAVE) {
            try {
                turn = nextLine(() -> true).map(conversation::submitAll).orElse(InputResult.DONE);
            } catch (InterruptedException lateStop) {
                // The interrupt was meant for the input that has just finished, so ignore it.
            } catch (RuntimeException e) {
                show(Page.of(Span.bad(Unexpected.report(e))));
            }
        }
    }

    private Optional<String> nextLine(BooleanSupplier isWanted) throws InterruptedException {
        Optional<String> line = Optional.empty();
        while (line.isEmpty() && isWanted.getAsBoolean()) {
            line = Eventually.look(
                            RemoteCommands.POLL_INTERVAL,
                            RemoteCommands.POLL_INTERVAL,
                            commands::take,
                            Optional::isPresent)
                    .value();
        }
        return line;
    }

    /**
     * Waits for a reply from the web page. Returns empty if the learner cancels or ends the input. A background program also gets no reply,
     * because the next line is meant for the prompt.
     */
    @Override
    public Optional<String> ask(String prompt) {
        commands.setQuestion(Optional.of(prompt));
        try {
            Optional<String> line = nextLine(() -> commands.runningInput().isPresent());
            if (line.equals(Optional.of(RemoteCommands.CANCEL))) {
                interrupt.run();
                return Optional.empty();
            }
            return line.filter(text -> !text.equals(RemoteCommands.END));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            commands.setQuestion(Optional.empty());
        }
    }

    @Override
    public boolean isAttended() {
        return true;
    }

    @Override
    public void show(Page page) {
        log.show(page);
    }

    @Override
    public void stream(Stream stream, String text) {
        log.stream(stream, text);
    }

    @Override
    public void showEvent(Page page) {
        log.showEvent(page);
    }

    @Override
    public void busy(String phase) {}

    @Override
    public void idle() {}
}
