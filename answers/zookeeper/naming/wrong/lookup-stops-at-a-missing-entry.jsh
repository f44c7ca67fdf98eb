// caught by: lookup-lists-the-living
// lookup ends at the first entry that has gone, and leaves out the entries after it.
String register(String service, String address) throws Exception {
    String name = UUID.randomUUID().toString();
    while (true) {
        try {
            zk.create(service + "/" + name, address.getBytes(),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            return name;
        } catch (KeeperException.NodeExistsException e) {
            return name;
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(20);
        }
    }
}

List<String> lookup(String service) throws Exception {
    List<String> addresses = new ArrayList<>();
    try {
        for (String child : zk.getChildren(service, false)) {
            addresses.add(new String(zk.getData(service + "/" + child, false, null)));
        }
    } catch (KeeperException.NoNodeException e) {
        // That instance has crashed.
    }
    return addresses;
}
