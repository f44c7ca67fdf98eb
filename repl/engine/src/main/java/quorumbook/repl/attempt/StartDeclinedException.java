package quorumbook.repl.attempt;

/** The learner chose to keep their attempt, and declined a step that would end or spoil it. The message is for the learner. */
public final class StartDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StartDeclinedException(String message) {
        super(message);
    }
}
