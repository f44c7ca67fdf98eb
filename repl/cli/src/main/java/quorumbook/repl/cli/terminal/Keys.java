package quorumbook.repl.cli.terminal;

import java.io.IOError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import org.slf4j.LoggerFactory;
import quorumbook.labs.io.DaemonThreads;

/**
 * Reads the keyboard while no line editor is active. Ctrl-C runs an action, and other keys are buffered for the next reader. The terminal
 * is in raw mode meanwhile, so Ctrl-C sends no signal to the servers or the agent JVM.
 */
final class Keys {
    /** Returned when no key arrives before the timeout. */
    static final int NONE = -2;

    /** Returned when the terminal's input has ended. */
    static final int END = -1;

    static final int CTRL_C = 3;
    /** The listener waits this long before it reads, so that it does not slow down a command that finishes sooner. */
    private static final Duration START_DELAY = Duration.ofMillis(40);

    /** A read timeout in ms. It is not zero (no timeout), because JLine would then read on the calling thread, uninterruptibly. */
    static final long READ_TIMEOUT_MILLIS = Duration.ofMinutes(1).toMillis();

    private final Terminal terminal;
    private final Keyboard keyboard;
    private final BlockingDeque<Integer> typedKeys = new LinkedBlockingDeque<>();
    private Listener listener = Listener.INACTIVE;

    /** The terminal's input mode. */
    enum Keyboard {
        /** Each key arrives immediately, and Quorumbook does the line editing. */
        RAW,
        /** The kernel edits and buffers the line, and turns Ctrl-C into a signal. */
        COOKED
    }

    Keys(Terminal terminal, Keyboard keyboard) {
        this.terminal = terminal;
        this.keyboard = keyboard;
    }

    /** Starts buffering keys. Ctrl-C, as a key or as a signal, clears the buffer and runs {@code interrupt}. */
    void listen(Runnable interrupt) {
        Runnable onInterrupt = () -> {
            typedKeys.clear();
            interrupt.run();
        };
        terminal.handle(Terminal.Signal.INT, signal -> onInterrupt.run());
        if (keyboard == Keyboard.COOKED) {
            return;
        }
        CountDownLatch stop = new CountDownLatch(1);
        Thread thread = DaemonThreads.start("keys", () -> readKeys(stop, onInterrupt));
        listener = new Listener(thread, stop);
    }

    boolean isListening() {
        return !listener.equals(Listener.INACTIVE);
    }

    /** Stops the listener thread, so that other code can read the terminal. */
    void stopListening() {
        listener.end();
        listener = Listener.INACTIVE;
    }

    /** Removes and returns the keys that were typed ahead. */
    String takeTyped() {
        StringBuilder ahead = new StringBuilder();
        for (Integer c = typedKeys.poll(); c != null; c = typedKeys.poll()) {
            if (c >= 0) {
                ahead.append((char) c.intValue());
            }
        }
        return ahead.toString();
    }

    /** Discards what was typed ahead, and returns whether it included Enter. */
    boolean takeEnter() {
        try {
            // In cooked mode there is no listener thread, so read the pending keys here.
            while (keyboard == Keyboard.COOKED && terminal.reader().peek(1) >= 0) {
                typedKeys.add(terminal.reader().read());
            }
        } catch (InterruptedIOException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LoggerFactory.getLogger(Keys.class).debug("the keyboard cannot be read", e);
        }
        return takeTyped().chars().anyMatch(key -> key == '\r' || key == '\n');
    }

    boolean isEmpty() {
        return typedKeys.isEmpty();
    }

    /** The next key that the listener has read, or {@link #NONE} after the timeout. */
    int next(Duration timeout) {
        try {
            Integer key = typedKeys.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return key == null ? NONE : key;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CTRL_C;
        }
    }

    /** Puts a key at the front of the buffer, so that it is read next. */
    void putBack(int key) {
        typedKeys.addFirst(key);
    }

    /** Puts the keys at the front of the buffer, in their order. */
    void putBack(String keys) {
        for (int at = keys.length() - 1; at >= 0; at--) {
            putBack(keys.charAt(at));
        }
    }

    private void readKeys(CountDownLatch stop, Runnable onInterrupt) {
        NonBlockingReader reader = terminal.reader();
        try {
            if (stop.await(START_DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
            while (stop.getCount() > 0) {
                int key = reader.read(READ_TIMEOUT_MILLIS);
                if (key == NonBlockingReader.EOF) {
                    typedKeys.add(END);
                    return;
                }
                if (key == CTRL_C) {
                    onInterrupt.run();
                } else if (key >= 0) {
                    typedKeys.add(key);
                }
            }
        } catch (InterruptedException | InterruptedIOException e) {
            // The listener was told to stop, so the thread exits.
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LoggerFactory.getLogger(Keys.class).debug("the keyboard cannot be read", e);
        } catch (IOError e) {
            // JLine throws this if its call of stty fails, even if the cause is that the listener was stopped.
            LoggerFactory.getLogger(Keys.class).debug("stty was cut short", e);
        }
    }

    /** The listener thread, and the latch that tells it to stop. */
    private record Listener(Thread thread, CountDownLatch stop) {
        static final Listener INACTIVE = new Listener(Thread.currentThread(), new CountDownLatch(0));

        void end() {
            if (equals(INACTIVE)) {
                return;
            }
            stop.countDown();
            boolean interrupted = false;
            while (thread.isAlive()) {
                thread.interrupt();
                try {
                    thread.join(20);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
