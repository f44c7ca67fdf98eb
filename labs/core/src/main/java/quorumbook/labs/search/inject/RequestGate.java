package quorumbook.labs.search.inject;

/** Decides when a worker's request may go on to the server. Only a walk holds requests. */
interface RequestGate {
    RequestGate OPEN = (worker, onRelease) -> {
        onRelease.run();
        return () -> {};
    };

    /** Blocks until the request may be forwarded. The caller must run the returned action when the server has answered. */
    Runnable enter(String worker, Runnable onRelease);

    default boolean countsReports(String what) {
        return false;
    }

    default void killed(String worker) {}

    /** Unblocks all proxy threads that wait in {@link #enter}. */
    default void releaseAll() {}
}
