package quorumbook.repl.engine.tools;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import quorumbook.agent.protocol.Notice;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Output;

/**
 * Shows a job's output in whole lines, after the job's number. Repeats are folded, and what it prints gets a few rows after each input, so
 * that the input's answer stays in view. A script gets every printed line.
 */
final class JobOutput implements Output {
    private static final int LONGEST_LINE = 1 << 16;

    /** A job ends as a whole, so nothing of it is used again. */
    private static final List<String> ONLY_FOR_THE_PROMPT =
            List.of(Notice.FIELDS_RESET.template(), Notice.CLIENTS_CLOSED.template());

    private static final int MAX_REPEATS = 3;
    private static final long REPEAT_NANOS = Duration.ofSeconds(3).toNanos();
    private static final int LONGEST_CYCLE = 20;

    private static final int COLUMNS = 80;
    private static final int ROWS_PER_INPUT = 10;
    private static final int ROWS_AFTER_OVERFLOW = 4;
    private static final int KEPT_LINES = 100;

    private final int number;
    private final Output screen;
    private final LongSupplier nanoTime;

    // All guarded by this.
    private final StringBuilder partialOut = new StringBuilder();
    private final StringBuilder partialErr = new StringBuilder();
    private final Map<String, Seen> recent = new HashMap<>();
    private final Deque<String> latest = new ArrayDeque<>();
    private boolean isFolding;
    private int input;
    private int freeRows = ROWS_PER_INPUT;
    private boolean hasOverflowed;
    private boolean hasHiddenLines;

    /** @param times since the job's last new line */
    private record Seen(long times, long nanos) {}

    JobOutput(int number, Output screen, LongSupplier nanoTime) {
        this.number = number;
        this.screen = screen;
        this.nanoTime = nanoTime;
    }

    @Override
    public synchronized void out(String text) {
        printWholeLines(partialOut.append(text), screen::out);
    }

    @Override
    public synchronized void err(String text) {
        if (text.matches(".*\n") && partialErr.isEmpty()) {
            print(text.substring(0, text.length() - 1), any -> failure(text));
        } else {
            printWholeLines(partialErr.append(text), screen::err);
        }
    }

    /** It is shown also when there is no room. */
    @Override
    public void failure(String text) {
        if (text.matches(".*\n")) {
            // Splitting a message of ours into lines would lose its template.
            screen.err(Texts.of("[{0}] {1}", number, text));
        } else {
            text.lines().map(this::numbered).forEach(screen::err);
        }
    }

    /** A new report is always shown, because the lessons tell the learner to wait for it. */
    @Override
    public synchronized void event(String sentence) {
        followInputs();
        if (!ONLY_FOR_THE_PROMPT.contains(sentence) && !folds(sentence)) {
            screen.event(Texts.of("[{0}] {1}", number, sentence));
        }
    }

    /** Shows the last line, if it has no line break. */
    synchronized void end() {
        partialOut.toString().lines().forEach(line -> print(line, screen::out));
        partialErr.toString().lines().forEach(line -> print(line, screen::err));
    }

    synchronized boolean hasHiddenLines() {
        return hasHiddenLines;
    }

    /** Shows the latest printed lines, if any line had no room. */
    synchronized void showHiddenLines() {
        if (hasHiddenLines) {
            screen.out(String.join("", latest));
            latest.clear();
            hasHiddenLines = false;
        }
    }

    private void printWholeLines(StringBuilder text, Consumer<String> stream) {
        int end = text.length() > LONGEST_LINE ? text.length() : text.lastIndexOf("\n") + 1;
        text.substring(0, end).lines().forEach(line -> print(line, stream));
        text.delete(0, end);
    }

    private void print(String line, Consumer<String> stream) {
        String numbered = numbered(line);
        if (!screen.isAttended()) {
            stream.accept(numbered);
            return;
        }
        followInputs();
        latest.add(numbered);
        if (latest.size() > KEPT_LINES) {
            latest.remove();
        }
        if (freeRows <= 0) {
            overflow();
        } else if (!folds(line)) {
            freeRows -= 1 + numbered.length() / COLUMNS;
            stream.accept(numbered);
        }
    }

    private String numbered(String line) {
        return "[" + number + "] " + line + "\n";
    }

    private void overflow() {
        if (!hasOverflowed) {
            screen.event(Texts.of(
                    "[{0}] Further lines are hidden for now. /jobs shows the latest {1}.", number, KEPT_LINES));
        }
        hasOverflowed = true;
        hasHiddenLines = true;
    }

    /** After an input, a line that comes again may be the job's reaction to it. */
    private void followInputs() {
        if (input != screen.inputCount()) {
            input = screen.inputCount();
            freeRows = hasOverflowed ? ROWS_AFTER_OVERFLOW : ROWS_PER_INPUT;
            hasOverflowed = false;
            if (!isFolding) {
                recent.clear();
            }
        }
    }

    /** A leader reports the same token ten times a second, and the user of a lock reports the same three steps. */
    private boolean folds(String line) {
        long now = nanoTime.getAsLong();
        recent.values().removeIf(seen -> now - seen.nanos() > REPEAT_NANOS);
        if (recent.size() > LONGEST_CYCLE) {
            recent.clear();
        }
        if (!recent.containsKey(line)) {
            // A line that recurs between new ones, such as a separator, belongs to them.
            recent.replaceAll((any, seen) -> new Seen(0, seen.nanos()));
        }
        long times = recent.getOrDefault(line, new Seen(0, now)).times() + 1;
        recent.put(line, new Seen(times, now));
        if (times > MAX_REPEATS && !isFolding) {
            screen.event(Texts.of("[{0}] Further repeats are not shown.", number));
        }
        isFolding = times > MAX_REPEATS;
        return isFolding;
    }

    /** Many programs read a line only to keep running, so it waits until the job is stopped. */
    @Override
    public Optional<String> line(String prompt) {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** A job can always be stopped, so it needs no timeout. */
    @Override
    public boolean isAttended() {
        return true;
    }
}
