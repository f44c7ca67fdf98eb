// passes: extended
// Curator's protected mode finds the znode again after a lost reply.
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;

CuratorFramework curator;

CuratorFramework client() {
    if (curator == null) {
        curator = CuratorFrameworkFactory.newClient(connectString(), new RetryNTimes(10, 200));
        curator.start();
    }
    return curator;
}

String register(String service, String address) throws Exception {
    String path = client().create()
            .withProtection()
            .withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
            .forPath(service + "/instance-", address.getBytes());
    return path.substring(path.length() - 10);
}

List<String> lookup(String service) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String name : client().getChildren().forPath(service)) {
        try {
            addresses.add(new String(client().getData().forPath(service + "/" + name)));
        } catch (KeeperException.NoNodeException gone) {
            continue;
        }
    }
    return addresses;
}
