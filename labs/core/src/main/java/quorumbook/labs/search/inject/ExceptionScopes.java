package quorumbook.labs.search.inject;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import quorumbook.labs.worker.LabAction;

/** The parts of a scenario in which a worker's call may throw. Each thread has its own, and they can be nested. */
public final class ExceptionScopes {
    private final List<Scope> open = new CopyOnWriteArrayList<>();

    /** Thrown to leave the steps of exactly this scope. */
    private static final class Scope extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Thread thread = Thread.currentThread();
        private final transient BooleanSupplier hasThrown;

        Scope(BooleanSupplier hasThrown) {
            this.hasThrown = hasThrown;
        }
    }

    /** Runs the steps until they end, or until one of their waits finds the condition true. */
    public void run(LabAction steps, BooleanSupplier hasThrown) throws Exception {
        Scope scope = new Scope(hasThrown);
        open.add(scope);
        try {
            steps.run();
        } catch (Scope left) {
            if (!left.equals(scope)) {
                throw left;
            }
        } finally {
            open.remove(scope);
        }
    }

    /** Empty if a wait inside {@code value} leaves a scope. Otherwise the outer wait would ignore that exception and read again. */
    <T> Optional<T> readUnlessLeaving(Callable<T> value) throws Exception {
        try {
            return Optional.of(value.call());
        } catch (Scope left) {
            return Optional.empty();
        }
    }

    /** The exception that the current thread must throw to leave a scope, instead of waiting any longer. */
    Optional<? extends RuntimeException> pendingExit() {
        return open.stream()
                .filter(scope -> scope.thread.equals(Thread.currentThread()) && scope.hasThrown.getAsBoolean())
                .findFirst();
    }
}
