// caught by: ids-are-unique
// Takes any znode with its address for its own, even that of an earlier instance.
String findMine(String service, String address) throws Exception {
    for (String child : zk.getChildren(service, false)) {
        try {
            if (address.equals(new String(zk.getData(service + "/" + child, false, null)))) return child;
        } catch (KeeperException.NoNodeException e) {
            // the server has gone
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
            String path = zk.create(service + "/server-", address.getBytes(),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            return path.substring(path.lastIndexOf('/') + 1);
        } catch (KeeperException.ConnectionLossException e) {
            unsure = true;
            Thread.sleep(200);
        }
    }
}

List<String> lookup(String service) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(service, false)) {
        try {
            addresses.add(new String(zk.getData(service + "/" + child, false, null)));
        } catch (KeeperException.NoNodeException e) {
            // the server has gone
        }
    }
    return addresses;
}
