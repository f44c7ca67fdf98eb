// caught by: one-entry-after-a-lost-reply
// After a lost reply, it takes all before the first hyphen of a znode's name for the address.

String register(String service, String address) throws Exception {
    // A readable name, such as 10.0.0.1_8080-0000000003
    String safe = address.replaceAll("[^A-Za-z0-9.-]", "_");
    String label = safe.substring(0, Math.min(safe.length(), 60));
    boolean inDoubt = false;
    while (true) {
        try {
            if (inDoubt) {
                String found = findMine(service, label);
                if (found != null) {
                    return found;
                }
            }
            String path = zk.create(below(service, label + "-"), address.getBytes(StandardCharsets.UTF_8),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            return path.substring(path.lastIndexOf('/') + 1);
        } catch (KeeperException.ConnectionLossException e) {
            inDoubt = true;
            Thread.sleep(100);
        }
    }
}

// Only the children with our label are worth a request.
String findMine(String service, String label) throws Exception {
    zk.sync(service);
    for (String child : zk.getChildren(service, false)) {
        if (child.split("-")[0].equals(label)) {
            Stat stat = zk.exists(below(service, child), false);
            if (stat != null && stat.getEphemeralOwner() == zk.getSessionId()) {
                return child;
            }
        }
    }
    return null;
}

List<String> lookup(String service) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(service, false)) {
        try {
            addresses.add(new String(zk.getData(below(service, child), false, null), StandardCharsets.UTF_8));
        } catch (KeeperException.NoNodeException e) {
            // this instance has just gone
        }
    }
    return addresses;
}

String below(String parent, String name) {
    return parent.equals("/") ? "/" + name : parent + "/" + name;
}
