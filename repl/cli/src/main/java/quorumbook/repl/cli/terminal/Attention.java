package quorumbook.repl.cli.terminal;

import java.util.function.Supplier;

/** Holds the action that Ctrl-C currently runs, and starts and stops the keyboard listener that detects Ctrl-C. */
final class Attention {
    private final Keys keys;
    private volatile Runnable interrupt = () -> {};
    private volatile boolean isElsewhere;

    Attention(Keys keys) {
        this.keys = keys;
    }

    /** Sets the action that Ctrl-C runs, and returns the previous action. */
    Runnable turn(Runnable next) {
        Runnable before = interrupt;
        interrupt = next;
        return before;
    }

    void listen() {
        keys.listen(() -> interrupt.run());
    }

    /** Runs the Ctrl-C action on a new thread, because the action may interrupt the calling thread. */
    void interruptSoon() {
        new Thread(interrupt, "interrupt").start();
    }

    /** Returns false while an editor or a question has the keyboard, because an interrupted editor would lose its text. */
    boolean interruptUnlessElsewhere() {
        if (isElsewhere) {
            return false;
        }
        interruptSoon();
        return true;
    }

    /** Stops the listener while {@code work} reads the keyboard itself. Restarts the listener afterwards if it was running. */
    <T> T elsewhere(Supplier<T> work) {
        boolean listening = keys.isListening();
        keys.rest();
        isElsewhere = true;
        try {
            return work.get();
        } finally {
            isElsewhere = false;
            if (listening) {
                listen();
            }
        }
    }

    /** Listens to the keyboard while {@code work} runs. Stops the listener afterwards, unless it was already running. */
    void listening(Runnable work) {
        boolean listening = keys.isListening();
        if (!listening) {
            listen();
        }
        try {
            work.run();
        } finally {
            if (!listening) {
                keys.rest();
            }
        }
    }
}
