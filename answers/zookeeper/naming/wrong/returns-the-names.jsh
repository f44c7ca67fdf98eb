// caught by: register-and-lookup-work
// lookup returns the names of the znodes instead of the addresses.
String register(String service, String address) throws Exception {
    while (true) {
        try {
            for (String child : zk.getChildren(service, false)) {
                Stat stat = zk.exists(service + "/" + child, false);
                if (stat != null && stat.getEphemeralOwner() == zk.getSessionId()) {
                    return service + "/" + child;
                }
            }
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
            zk.getData(service + "/" + child, false, null);
            addresses.add(child);
        } catch (KeeperException.NoNodeException e) {
            continue;
        }
    }
    return addresses;
}
