// caught by: lookup-lists-the-living
// An entry can go between exists and getData.
String register(String service, String address) throws Exception {
    while (true) {
        try {
            for (String c : zk.getChildren(service, false)) {
                Stat st = zk.exists(service + "/" + c, false);
                if (st != null && st.getEphemeralOwner() == zk.getSessionId()) return service + "/" + c;
            }
            return zk.create(service + "/server-", address.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        } catch (KeeperException.ConnectionLossException e) { Thread.sleep(100); }
    }
}
List<String> lookup(String service) throws Exception {
    List<String> out = new ArrayList<>();
    for (String c : zk.getChildren(service, false)) {
        if (zk.exists(service + "/" + c, false) != null) {
            out.add(new String(zk.getData(service + "/" + c, false, null)));
        }
    }
    return out;
}
