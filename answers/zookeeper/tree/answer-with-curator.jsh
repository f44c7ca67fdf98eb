// Curator, from a method that is declared before its helper: the sandbox has to support both.
import org.apache.curator.framework.*;
import org.apache.curator.retry.RetryOneTime;
void stock(CuratorFramework client, String shelf) throws Exception {
    client.create().forPath(shelf, new byte[0]);
    client.create().forPath(shelf + "/" + given("apples"), bytes("applecount"));
    client.create().forPath(shelf + "/" + given("pears"), bytes("pearcount"));
    client.setData().forPath(shelf, bytes("crates"));
}
byte[] bytes(String name) {
    return given(name).getBytes();
}
try (CuratorFramework client = CuratorFrameworkFactory.newClient(connectString(), new RetryOneTime(100))) {
    client.start();
    stock(client, given("root") + "/" + given("stock"));
    client.delete()
            .deletingChildrenIfNeeded()
            .forPath(given("root") + "/" + given("old"));
}
