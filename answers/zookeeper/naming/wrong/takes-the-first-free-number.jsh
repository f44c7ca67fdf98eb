// caught by: ids-are-unique
// Takes the first free number, so the id of a crashed server is used again.
String register(String service, String address) throws Exception {
    while (true) {
        try {
            for (String child : zk.getChildren(service, false)) {
                Stat stat = zk.exists(service + "/" + child, false);
                if (stat != null && stat.getEphemeralOwner() == zk.getSessionId()) {
                    return service + "/" + child;
                }
            }
            for (int id = 0; ; id++) {
                try {
                    return zk.create(service + "/" + id, address.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                } catch (KeeperException.NodeExistsException e) {
                    continue;
                }
            }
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
