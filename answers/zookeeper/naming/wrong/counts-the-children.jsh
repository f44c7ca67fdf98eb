// caught by: ids-are-unique
// The id is the number of children, which two servers can read at the same time.
String register(String service, String address) throws Exception {
    while (true) {
        try {
            for (String child : zk.getChildren(service, false)) {
                Stat stat = zk.exists(service + "/" + child, false);
                if (stat != null && stat.getEphemeralOwner() == zk.getSessionId()) {
                    return service + "/" + child;
                }
            }
            int id = zk.getChildren(service, false).size();
            zk.create(service + "/" + address, address.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            return "id-" + id;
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
