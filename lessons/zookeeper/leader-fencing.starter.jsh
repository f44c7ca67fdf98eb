// With Curator instead:
//   import org.apache.curator.framework.*;
//   import org.apache.curator.framework.recipes.leader.LeaderLatch;
//   import org.apache.curator.retry.RetryForever;
//   CuratorFramework client = CuratorFrameworkFactory.newClient(connectString(), new RetryForever(100));
//   Start the client and a LeaderLatch, and await() it. getLastPathIsLeader() is the path of your own znode.

void lead(String path) throws Exception {
    Stat stat = new Stat();
    String mine = zk.create(path + "/candidate-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
    // TODO: wait until mine is the lowest child.
    // TODO: choose the token.
    // TODO: while you lead, call report("write", token) every 100 ms.
    throw new UnsupportedOperationException("lead is not written yet");
}
