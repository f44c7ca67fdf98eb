// caught by: extended
// Sorts the queue by whole names, which begin with the session id.
// the model answer
String awaitElection(ZooKeeper client, Layout layout) throws Exception {
    String prefix = layout.election() + "/";
    client.exists(layout.election(), false);
    String mine = client.create(prefix + client.getSessionId() + "-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);

    while (true) {
        List<String> queue = new ArrayList<>(client.getChildren(layout.election(), false));
        Collections.sort(queue);
        int place = queue.indexOf(mine.substring(prefix.length()));
        if (place < 0) {
            throw new KeeperException.NoNodeException(mine);
        }
        if (place == 0) {
            return mine;
        }

        // The master ahead of this one may be another standby, so list the queue again after the event.
        CountDownLatch gone = new CountDownLatch(1);
        if (client.exists(prefix + queue.get(place - 1), event -> gone.countDown()) != null) {
            gone.await();
        }
    }
}
