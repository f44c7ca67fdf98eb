// caught by: registered-after-a-lost-request
// Assumes that only the reply was lost.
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
            return UUID.randomUUID().toString();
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
