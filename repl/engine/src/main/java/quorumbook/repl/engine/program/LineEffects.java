package quorumbook.repl.engine.program;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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

    /** The predefined variables, such as {@code zk}, that it assigns or whose client it prepares. */
    final Set<String> changedPredefined = new HashSet<>();

    /** The methods that it calls to send a request or a report, by name and in their order. */
    final List<String> requests = new ArrayList<>();

    /** The same for the methods that close something, or cause {@link #undone}. */
    final List<String> endings = new ArrayList<>();

    boolean startsWork;
    boolean callsTask;
}
