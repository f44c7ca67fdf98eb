package quorumbook.repl.grading.run;

/** The stages of a graded attempt whose time is measured, in the order in which they run. */
public enum Stage {
    SERVERS("starting servers"),
    RESET("cleaning them"),
    /** The exercise creates its starting state on the ready servers, before the learner's first line. */
    PREPARING("preparing the exercise"),
    /** Waiting for the agent JVM to start. The time to start the workers' JVMs counts as {@link #CHECKS}. */
    JVM("the learner's JVM"),
    SUBMISSION("the submission"),
    CHECKS("its checks"),
    /** Closing the attempt session after the checks, which stops the learner's programs. */
    LEAVING("stopping its programs"),
    RECEIPT("the receipt");

    private final String label;

    Stage(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
