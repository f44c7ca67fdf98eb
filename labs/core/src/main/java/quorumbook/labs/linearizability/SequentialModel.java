package quorumbook.labs.linearizability;

/**
 * What an object does when it gets one call at a time.
 *
 * @param <S> its state: an immutable value with {@code equals} and {@code hashCode}
 * @param <I> a call with its arguments
 * @param <O> what a call returns
 */
public interface SequentialModel<S, I, O> {
    /** The state after a call, and what the call returns. */
    record Step<S, O>(S state, O output) {}

    /** The state before the first call. */
    S initial();

    /** What the call does in that state. It must not change the state that it gets. */
    Step<S, O> apply(S state, I input);

    /** Calls with different keys act on independent objects, each with a state of its own. Checking them apart is much faster. */
    default Object key(I input) {
        return "";
    }
}
