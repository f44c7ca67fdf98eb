package quorumbook.repl.cli.terminal;

import java.util.function.Supplier;

/** Holds the action that Ctrl-C currently runs, and starts and stops the keyboard listener that detects Ctrl-C. */
final class CtrlCHandler {
    private final Keys keys;
    private volatile Runnable interrupt = () -> {};
    private volatile boolean isSuspended;

    CtrlCHandler(Keys keys) {
        this.keys = keys;
    }

    /** Sets the action that Ctrl-C runs, and returns the previous action. */
    Runnable replaceAction(Runnable next) {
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

    /** Runs the Ctrl-C action, or returns false while an editor or a question reads the keyboard: an editor would lose its text. */
    boolean interruptUnlessSuspended() {
        if (isSuspended) {
            return false;
        }
        interruptSoon();
        return true;
    }

    /** Stops the listener while {@code work} reads the keyboard itself. Restarts the listener afterwards if it was running. */
    <T> T whileSuspended(Supplier<T> work) {
        boolean listening = keys.isListening();
        keys.stopListening();
        isSuspended = true;
        try {
            return work.get();
        } finally {
            isSuspended = false;
            if (listening) {
                listen();
            }
        }
    }

    /** Listens to the keyboard while {@code work} runs. Stops the listener afterwards, unless it was already running. */
    void whileListening(Runnable work) {
        boolean listening = keys.isListening();
        if (!listening) {
            listen();
        }
        try {
            work.run();
        } finally {
            if (!listening) {
                keys.stopListening();
            }
        }
    }
}
