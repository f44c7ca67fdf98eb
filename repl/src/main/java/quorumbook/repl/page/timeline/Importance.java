package quorumbook.repl.page.timeline;

/** The kinds of rows in a summary, most important first. A summary that lacks room drops the last kinds. */
enum Importance {
    FIRST_BREAK("failed check", "failed checks"),
    SERVER_ACTION("server stop or start", "server stops and starts"),
    LEADER("new leader", "new leaders"),
    FURTHER_BREAK("further failure", "further failures"),
    PREDICTION("prediction", "predictions"),
    ACQUISITION("lock acquisition", "lock acquisitions"),
    FAULT("fault", "faults"),
    /** A server's first vote in the last election. It shows the epoch and zxid that the server itself has. */
    OPENING_VOTE("vote", "votes"),
    CHANGED_VOTE("vote", "votes"),
    PHASE("phase", "phases"),
    TYPED("typed line", "typed lines"),
    DATA_LOSS("loss of records", "losses of records"),
    /** A client died or got an error. */
    CLIENT_FAILURE("client event", "client events"),
    OPERATIONS("operation", "operations"),
    DATA("data event", "data events"),
    CLIENT("client event", "client events"),
    HEALED("healed fault", "healed faults"),
    EARLIER_VOTE("vote", "votes"),
    ROLE("role change", "role changes"),
    /** Notes of a trial, requests whose outcome has its own row, and commands whose effect has its own row. */
    DETAIL("detail", "details");

    private final String singular;
    private final String plural;

    Importance(String singular, String plural) {
        this.singular = singular;
        this.plural = plural;
    }

    /** Kinds that a reader need not tell apart have the same name. */
    String plural() {
        return plural;
    }

    String counted(int count) {
        return count + " " + (count == 1 ? singular : plural);
    }

    boolean isAtLeast(Importance other) {
        return compareTo(other) <= 0;
    }
}
