package quorumbook.repl.attempt;

/** Is called around each check, on the thread that runs it. */
public interface CheckListener {
    CheckListener NONE = new CheckListener() {};

    /** The check begins when this returns. */
    default void beforeCheck() throws InterruptedException {}

    /** Is called however the check or {@link #beforeCheck} ended. */
    default void afterCheck() {}

    /** Called when the searches for that claim have passed. A later search may still attribute a failure to the claim. */
    default void claimPassed(String claim) {}
}
