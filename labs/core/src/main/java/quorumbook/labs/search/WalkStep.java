package quorumbook.labs.search;

/**
 * One action of a random walk.
 *
 * @param position its index in the original walk, before shrinking
 * @param action the action's English description, which identifies it
 * @param requests how many requests each worker may send after the previous step, or {@link #IDLE}
 */
public record WalkStep(int position, String action, int requests) {
    /** The step waits until the program has finished its work, and the invariants are checked before it. */
    public static final int IDLE = -1;

    /** This step after its predecessor is removed. It adds the predecessor's requests, to keep its place among the program's requests. */
    WalkStep delayedBy(int earlier) {
        return new WalkStep(position, action, earlier == IDLE || requests == IDLE ? IDLE : earlier + requests);
    }
}
