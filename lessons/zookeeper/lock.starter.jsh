// Acquires the lock, works once, and releases the lock. The task lists the reports and the faults.
void work(String lock) throws Exception {
    // TODO: join the queue with one ephemeral sequential znode, even if a reply is lost.
    // TODO: wait for the znode before yours, until yours is the first.
    // TODO: report("acquired"); make sure that you still hold the lock; report("use"); report("released").
    // TODO: leave the queue.
    throw new UnsupportedOperationException("work is not written yet");
}
