package quorumbook.repl.workbook.audit;

/** The audit has no reliable result. The message says why. */
public final class CannotTell extends Exception {
    private static final long serialVersionUID = 1L;

    CannotTell(String why) {
        super(why);
    }
}
