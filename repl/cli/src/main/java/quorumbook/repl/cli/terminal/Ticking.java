package quorumbook.repl.cli.terminal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Status;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.page.look.Look;

/**
 * Updates the window periodically, on one thread: the status line, the spinner, and output that arrives while the user types.
 *
 * <p>Threads that produce output never wait for the line editor, because the thread that holds the editor's lock may be waiting for them.
 */
final class Ticking implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);
    /** No spinner or progress message is shown for work that finishes sooner. */
    private static final Duration UNREMARKABLE = Duration.ofMillis(200);

    /** A program that prints without end must not fill the heap during a long edit. */
    private static final int MAX_WAITING_CHARACTERS = 1 << 20;

    private static final String SPINNER = "⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏";

    private final Terminal terminal;
    private final Look look;
    private final Flow flow;
    private final BottomLine bottom;
    private final ScheduledThreadPoolExecutor executor;
    private final StringBuilder above = new StringBuilder();
    private final boolean repaints;

    private volatile Supplier<Status> status = () -> new Status("", List.of());
    private volatile boolean following;
    private volatile Typing typing = Typing.NOBODY;
    private volatile Phase phase = Phase.NONE;
    /** The notices that wait for the end of a long page; null outside one. Guarded by {@link #above}. */
    private @Nullable StringBuilder held;

    private Size size;
    private String announced = "";
    private volatile boolean suspended;
    private int turns;

    /** The description of the current activity, and its start time. */
    private record Phase(String words, Instant since) {
        static final Phase NONE = new Phase("", Instant.EPOCH);
    }

    Ticking(Terminal terminal, Look look, Flow flow) {
        this.terminal = terminal;
        this.look = look;
        this.flow = flow;
        bottom = new BottomLine(terminal);
        repaints = look.motion() == Look.Motion.REPAINTS;
        size = terminal.getSize();
        executor = DaemonThreads.scheduler("screen", 1);
        Future<?> unused =
                executor.scheduleWithFixedDelay(this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    BottomLine bottom() {
        return bottom;
    }

    /** Whether the user is typing. Also true while an editor has the window, so that the output of background programs is buffered. */
    boolean isTyping() {
        return typing != Typing.NOBODY || suspended;
    }

    /** Starts showing the status from that source. */
    void begin(Supplier<Status> source) {
        status = source;
        following = true;
    }

    /** Schedules an immediate update, in addition to the periodic ones. */
    void soon() {
        if (!executor.isShutdown()) {
            executor.execute(this::tick);
        }
    }

    void phase(String words) {
        if (words.isEmpty()) {
            phase = Phase.NONE;
            flow.lock.lock();
            try {
                announced = "";
                if (!isTyping()) {
                    flow.erasePassing();
                }
            } finally {
                flow.lock.unlock();
            }
        } else if (!words.equals(phase.words())) {
            phase = new Phase(words, Instant.now());
        }
    }

    /** Queues text that arrives while the user types. Complete lines are printed above the input, and a partial line waits for its end. */
    void above(String text) {
        synchronized (above) {
            above.append(text);
            if (suspended && above.length() > MAX_WAITING_CHARACTERS) {
                above.replace(0, MAX_WAITING_CHARACTERS / 2, look.words("…"));
            }
        }
        soon();
    }

    /** Queues a notice: complete lines that are not part of a program's output. */
    void happened(String lines) {
        synchronized (above) {
            if (held != null) {
                held.append(lines);
                return;
            }
            boolean midLine = !above.isEmpty() && above.charAt(above.length() - 1) != '\n';
            above.append(midLine ? "\n" : "").append(lines);
        }
        soon();
    }

    /** Shows earlier notices before the body's output, and those that arrive meanwhile after it. */
    void withoutNotices(Runnable body) {
        StringBuilder notices = new StringBuilder();
        synchronized (above) {
            held = notices;
        }
        try {
            tick();
            body.run();
        } finally {
            synchronized (above) {
                held = null;
                happened(notices.toString());
            }
        }
    }

    /** Runs {@code body} with that input line active, so that output is printed above the line. */
    <T> T during(Typing somebody, Supplier<T> body) {
        flow.lock.lock();
        try {
            flow.write(takeAbove(true));
            typing = somebody;
        } finally {
            flow.lock.unlock();
        }
        try {
            return body.get();
        } finally {
            flow.lock.lock();
            try {
                typing = Typing.NOBODY;
                somebody.left(flow);
                flow.write(takeAbove(true));
            } finally {
                flow.lock.unlock();
            }
        }
    }

    /** A task that uses the whole window, such as an editor. */
    @FunctionalInterface
    interface Guest<T, E extends Exception> {
        T run() throws E;
    }

    /** Hides the status line and suspends all updates while {@code body} uses the whole window. */
    <T, E extends Exception> T suspended(Guest<T, E> body) throws E {
        flow.lock.lock();
        try {
            bottom.hide();
            suspended = true;
        } finally {
            flow.lock.unlock();
        }
        try {
            return body.run();
        } finally {
            flow.lock.lock();
            try {
                suspended = false;
            } finally {
                flow.lock.unlock();
            }
            soon();
        }
    }

    /** Whether the window can have a status line. If not, the prompt prints the status. */
    boolean keepsStateInSight() {
        return repaints && BottomLine.fits(terminal, terminal.getSize());
    }

    private void tick() {
        flow.lock.lock();
        try {
            if (suspended) {
                return;
            }
            String lines = takeAbove(false);
            if (isTyping()) {
                if (!lines.isEmpty()) {
                    typing.printAbove(lines);
                }
                typing.still(this::paintBottom);
            } else {
                if (!lines.isEmpty()) {
                    flow.freshLine();
                    flow.write(lines);
                }
                paintBottom();
                paintPhase();
            }
        } catch (RuntimeException e) {
            // An uncaught exception would cancel all later updates and freeze the status line. The next update may
            // succeed.
            Unexpected.logFailedPoll("the screen could not be brought up to date", e);
        } finally {
            flow.lock.unlock();
        }
    }

    /**
     * Redraws the status line after a resize, because the old one may be where text goes next. Call before writing, with {@link Flow#lock}
     * held.
     */
    void makeWay() {
        if (bottom.isMisplaced(terminal.getSize()) && !suspended) {
            paintBottom();
        }
    }

    private String takeAbove(boolean everything) {
        synchronized (above) {
            int end = everything ? above.length() : above.lastIndexOf("\n") + 1;
            String text = above.substring(0, end);
            above.delete(0, end);
            return text;
        }
    }

    private void paintBottom() {
        if (!repaints) {
            return;
        }
        Size now = terminal.getSize();
        boolean resized = now.getRows() != size.getRows() || now.getColumns() != size.getColumns();
        if (resized) {
            size = Size.of(now.getColumns(), now.getRows());
            typing.liftBeforeResize(size);
            if (bottom.isShown()) {
                bottom.abandon();
            }
        }
        if (!following || !keepsStateInSight()) {
            bottom.hide();
        } else {
            // Read the status at every update. The servers' state is already delayed, and the total delay must stay
            // within half a second.
            String phaseWords = isTyping() ? phase.words() : "";
            bottom.show(StatusWords.line(status.get(), phaseWords, look, size.getColumns() - 1), size);
        }
        if (resized) {
            typing.putBack(size);
        }
    }

    private void paintPhase() {
        Phase current = phase;
        Duration lasting = Duration.between(current.since(), Instant.now());
        if (current.equals(Phase.NONE) || lasting.compareTo(UNREMARKABLE) < 0 && announced.isEmpty()) {
            return;
        }
        if (!repaints) {
            if (!current.words().equals(announced)) {
                flow.freshLine();
                flow.write(look.words(Texts.of("{0} …", current.words())) + "\n");
            }
        } else {
            String spin = look.signs() == Look.Signs.GLYPHS ? SPINNER.charAt(turns++ % SPINNER.length()) + " " : "";
            String seconds = lasting.toSeconds() >= 2 ? " " + lasting.toSeconds() + " s" : "";
            // Leave the last column free. A full row would wrap, and each frame of the spinner would stay on the
            // screen.
            int room = size.getColumns() - 1 - spin.length() - seconds.length();
            flow.pass(spin + Columns.cut(look.words(current.words()), room, look.words("…")) + seconds);
        }
        announced = current.words();
    }

    /** Releases the status line's row from a shutdown hook, in case the process exits without {@link #close}. */
    void abort() {
        executor.shutdownNow();
        String farewell = bottom.farewell();
        if (!farewell.isEmpty()) {
            System.out.print(farewell);
            System.out.flush();
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
        flow.lock.lock();
        try {
            if (!isTyping()) {
                flow.write(takeAbove(true));
                flow.freshLine();
            }
            bottom.hide();
        } finally {
            flow.lock.unlock();
        }
    }
}
