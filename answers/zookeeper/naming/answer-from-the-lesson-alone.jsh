// Written by a model from the lesson and the starter file alone.
String findMine(String service) throws Exception {
    for (String child : zk.getChildren(service, false)) {
        Stat stat = zk.exists(service + "/" + child, false);
        if (stat != null && stat.getEphemeralOwner() == zk.getSessionId()) {
            return child;
        }
    }
    return null;
}

String register(String service, String address) throws Exception {
    boolean unsure = false;
    while (true) {
        try {
            if (unsure) {
                String mine = findMine(service);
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
