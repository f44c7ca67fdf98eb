// caught by: one-entry-after-a-lost-reply
// Creates again after a lost reply, which leaves two entries.
String register(String service, String address) throws Exception {
    while (true) {
        try {
            return zk.create(service + "/server-", address.getBytes(),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}

List<String> lookup(String service) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(service, false)) {
        try {
            addresses.add(new String(zk.getData(service + "/" + child, false, null)));
        } catch (KeeperException.NoNodeException e) {
            continue;
        }
    }
    return addresses;
}
