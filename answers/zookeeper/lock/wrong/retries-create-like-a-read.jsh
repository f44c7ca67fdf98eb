// caught by: one-znode-after-a-lost-reply
// Repeats create after a lost reply, which leaves a second znode in the queue.
// Published: https://github.com/Netflix/curator/issues/3
// the model answer

String enqueue(String lock) throws Exception {
    String path = again(() -> zk.create(lock + "/lock-", new byte[0],
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
    return path.substring(lock.length() + 1);
}
