// caught by: one-holder-at-a-time
// A field says that it has had its turn, so a second call does not wait.
// the model answer
boolean hadItsTurn;

void work(String lock) throws Exception {
    String id = UUID.randomUUID().toString();
    try {
        String mine = joinQueue(lock, id);
        if (!hadItsTurn) awaitTurn(lock, mine);
        hadItsTurn = true;
        report("acquired");
        if (retrying(() -> zk.exists(lock + "/" + mine, false)) == null) {
            throw new IllegalStateException("The lock has been lost.");
        }
        report("use");
        report("released");
    } finally {
        leaveQueue(lock, id);
    }
}
