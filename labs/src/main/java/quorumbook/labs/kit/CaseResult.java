package quorumbook.labs.kit;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.history.Event;
import quorumbook.labs.search.Trace;

/**
 * How one case ended.
 *
 * @param requests how many the workers sent
 * @param failure its events up to the expectation that was not met
 * @param check the id of the check that is charged with the failure, unless that is the check of the phase
 * @param error what the scenario threw
 * @param output is complete once the case's workers are closed
 * @param writes reads from the servers what was written until that failure
 */
record CaseResult(
        Trace trace,
        boolean reached,
        int requests,
        Optional<List<Event>> failure,
        Optional<String> check,
        Optional<Exception> error,
        TrialOutput output,
        Function<List<Event>, Event.WritesSeen> writes) {
    boolean passed() {
        return failure.isEmpty() && error.isEmpty();
    }
}
