// caught by: first-come-first-served
// Sorts the queue by whole names, which begin with the session id.
// Published: https://github.com/apache/zookeeper/pull/413
// the model answer

List<String> queue(String lock) throws Exception {
    return again(() -> zk.getChildren(lock, false)).stream().sorted().toList();
}

String enqueue(String lock) throws Exception {
    return again(() -> {
        List<String> queue = queue(lock);
        String own = "x-" + zk.getSessionId() + "-";
        for (String name : queue) {
            if (name.startsWith(own)) return name;
        }
        String path = zk.create(lock + "/" + own, new byte[0],
                ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        return path.substring(lock.length() + 1);
    });
}
