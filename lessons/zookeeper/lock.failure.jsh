// recording: creates-again-after-a-lost-reply
// Two copies of a program queue for a distributed lock. The code retries when its connection is lost,
// and so it leaves a znode behind that blocks the queue.

// again(…) repeats a call that has thrown ConnectionLossException.
String enqueue(String lock) throws Exception {
    String path = again(() -> zk.create(lock + "/n-", new byte[0],
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
    return path.substring(lock.length() + 1);
}

// Not shown: waiting for the lock, using it and releasing it.
