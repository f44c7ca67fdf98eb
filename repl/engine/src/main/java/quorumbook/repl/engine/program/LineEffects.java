package quorumbook.repl.engine.program;

import java.util.HashSet;
import java.util.Set;

/**
 * What one statement or initializer does at once, also in the program's methods that it calls. It does not follow a call of the task's
 * methods, or a callback that is only stored.
 */
final class LineEffects {
    /** The program's fields, by name. A static field of one of its classes goes by the name of that class. */
    final Set<String> changed = new HashSet<>();

    /** Those among them that a helper changes while it computes a result, as {@code nextId()} does. */
    final Set<String> changedAsSideEffect = new HashSet<>();

    /** The queues that it takes from and the threads that it interrupts, which undoes what earlier lines did. */
    final Set<String> undone = new HashSet<>();

    /** The threads, executors and clients to which it gives work that goes on in the background. */
    final Set<String> started = new HashSet<>();

    boolean startsWork;
    boolean callsTask;
    boolean sendsRequest;
    boolean closes;
}
