// caught by: registered-after-a-lost-request
// After a lost reply, it looks only at the first znode with its address, which a killed instance has left.
String findMine(String service, String address) throws Exception {
    zk.sync(service);
    for (String child : new TreeSet<String>(zk.getChildren(service, false))) {
        Stat stat = new Stat();
        try {
            String theirs = new String(zk.getData(service + "/" + child, false, stat), StandardCharsets.UTF_8);
            if (theirs.equals(address)) {
                // the entry for this address may be left over from an earlier instance
                return stat.getEphemeralOwner() == zk.getSessionId() ? child : null;
            }
        } catch (KeeperException.NoNodeException e) {
            // that instance has gone
        }
    }
    return null;
}

String register(String service, String address) throws Exception {
    boolean unsure = false;
    while (true) {
        try {
            if (unsure) {
                String mine = findMine(service, address);
                if (mine != null) return mine;
            }
            String path = zk.create(service + "/server-", address.getBytes(StandardCharsets.UTF_8),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            return path.substring(path.lastIndexOf('/') + 1);
        } catch (KeeperException.ConnectionLossException e) {
            unsure = true;
            Thread.sleep(100);
        }
    }
}

List<String> lookup(String service) throws Exception {
    zk.sync(service);
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(service, false)) {
        try {
            addresses.add(new String(zk.getData(service + "/" + child, false, null), StandardCharsets.UTF_8));
        } catch (KeeperException.NoNodeException e) {
            // that instance has gone
        }
    }
    return addresses;
}
