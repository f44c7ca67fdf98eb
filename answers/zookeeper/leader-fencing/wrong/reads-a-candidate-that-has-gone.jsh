// caught by: another-candidate-takes-over
// Stops being a candidate if another candidate leaves between getChildren and
// getData.
// Published: https://github.com/apache/zookeeper/blob/667128b48b185d900b3c32de344f249d3982fcf3/zookeeper-recipes/zookeeper-recipes-election/src/main/java/org/apache/zookeeper/recipes/leader/LeaderElectionSupport.java
void awaitTurn(String path, String mine) throws Exception {
    while (true) {
        List<String> queue = new ArrayList<>(zk.getChildren(path, false));
        for (String name : queue) zk.getData(path + "/" + name, false, null);
        Collections.sort(queue);
        int place = queue.indexOf(mine.substring(path.length() + 1));
        if (place == 0) {
            return;
        }
        CountDownLatch changed = new CountDownLatch(1);
        if (zk.exists(path + "/" + queue.get(place - 1), event -> changed.countDown()) != null) {
            changed.await();
        }
    }
}

void lead(String path) throws Exception {
    Stat stat = new Stat();
    String mine = zk.create(path + "/candidate-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
    awaitTurn(path, mine);
    long token = stat.getCzxid();
    // This throws if the connection or the session is lost, which ends the term too.
    while (zk.exists(mine, false) != null) {
        report("write", token);
        Thread.sleep(100);
    }
}
