// caught by: one-registration-after-expiry
// It takes all that follows the first slash for the folder's name.
// the model answer
void register(ZooKeeper client, String folder) throws Exception {
    String path = folder + "/" + folder.substring(1) + "-" + UUID.randomUUID();

    while (true) {
        try {
            client.create(path, new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            return;
        } catch (KeeperException.NodeExistsException e) {
            return;
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
