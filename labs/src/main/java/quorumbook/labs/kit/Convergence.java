package quorumbook.labs.kit;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import quorumbook.labs.Patience;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.history.Waited;

/**
 * Waits until a worker's result is right and stays right.
 *
 * @param disturbances how many have happened so far; each may change what is right
 */
record Convergence(Case run, IntSupplier disturbances) {
    static final String STAYS = "the result becomes {0} and keeps that value";
    private static final int MAX_RELAPSES = 5;

    void ofReport(Worker worker, String what, Callable<?> expected) throws Exception {
        repeat(expected, () -> {
            worker.awaitReportOf(what, expected);
            int changes = worker.reportChanges(what);
            run.settle();
            return worker.lastReport(what)
                    .filter(last -> worker.reportChanges(what) == changes)
                    .equals(Optional.of(expected.call().toString()));
        });
    }

    void of(Worker worker, String subject, Callable<?> expected, Callable<?> actual) throws Exception {
        repeat(expected, () -> {
            worker.awaitEqual(subject, expected, actual, Worker.REACTION_TIMEOUT);
            run.settle();
            return actual.call().toString().equals(expected.call().toString());
        });
    }

    private void repeat(Callable<?> expected, Callable<Boolean> comesAndStays) throws Exception {
        Patience patience = run.bench().patience();
        for (int relapses = 0; relapses < MAX_RELAPSES + disturbances.getAsInt(); relapses++) {
            if (comesAndStays.call()) {
                return;
            }
            patience.goesOn();
        }
        fail(run, expected.call(), Optional.of(patience.waited()));
    }

    /** @param waited makes the verdict unknown if the program was starved, and so may still have been catching up */
    static void fail(Case run, Object expected, Optional<Waited> waited) {
        run.violated(
                Sentence.of(STAYS, expected.toString()),
                Sentence.of("it had that value, and then changed to another"),
                waited);
    }
}
