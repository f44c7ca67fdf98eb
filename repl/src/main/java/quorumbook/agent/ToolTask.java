package quorumbook.agent;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

/** One run of a command-line tool's main class, whose exit ends the run and not the JVM. */
final class ToolTask extends Task {
    /** What a shell reports after Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private static final int NUDGES_BEFORE_INTERRUPT = 20;

    private static final int NUDGES_AFTER_END_OF_INPUT = 20;

    private final String mainClass;
    private final List<String> arguments;
    private final ToolExit exit;
    private final Typed typed;

    ToolTask(String mainClass, List<String> arguments, ToolExit exit, Typed typed) {
        this.typed = typed;
        this.mainClass = mainClass;
        this.arguments = arguments;
        this.exit = exit;
    }

    @Override
    byte[] work() throws Exception {
        exit.begin();
        int status;
        ToolArguments files = new ToolArguments();
        try {
            Method main = Class.forName(mainClass).getMethod("main", String[].class);
            main.invoke(null, (Object) files.withCopies(arguments));
            status = exit.status().orElse(0);
        } catch (InvocationTargetException e) {
            exit.unwound();
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (exit.status().isEmpty() && !isStopping()) {
                cause.printStackTrace();
            }
            status = exit.status().orElse(1);
        } finally {
            exit.unwound();
            exit.runHooks();
            files.close();
        }
        return ended(isStopping() ? INTERRUPTED : status);
    }

    @Override
    byte[] failed(Throwable thrown) {
        return isStopping() ? stopped() : Message.broken(thrown);
    }

    @Override
    byte[] stopped() {
        return ended(INTERRUPTED);
    }

    private static byte[] ended(int status) {
        return Message.of(Answer.EXIT, out -> out.writeInt(status));
    }

    /** As Ctrl-C does in a shell: the shutdown hooks first; an interrupt for a tool that has none. */
    @Override
    void nudge(Thread running, int times) {
        // The console producer would print the exception of an interrupted read.
        typed.end();
        // At the end of its input it ends by itself. Its hook would close the producer before the last record is sent.
        int first = typed.wasRead() ? NUDGES_AFTER_END_OF_INPUT : 0;
        if (times == first && !exit.runHooks()) {
            running.interrupt();
        } else if (times >= first + NUDGES_BEFORE_INTERRUPT) {
            running.interrupt();
        }
    }
}
