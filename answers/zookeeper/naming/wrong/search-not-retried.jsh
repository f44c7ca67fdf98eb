// caught by: one-entry-after-a-lost-reply
// The search for its own entry is not retried after a second loss.
String register(String service, String address) throws Exception {
    while (true) {
        try {
            return zk.create(service + "/server-", address.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(500);
            for (String c : zk.getChildren(service, false)) {
                Stat st = zk.exists(service + "/" + c, false);
                if (st != null && st.getEphemeralOwner() == zk.getSessionId()) return service + "/" + c;
            }
        }
    }
}
List<String> lookup(String service) throws Exception {
    List<String> out = new ArrayList<>();
    for (String c : zk.getChildren(service, false)) {
        try { out.add(new String(zk.getData(service + "/" + c, false, null))); }
        catch (KeeperException.NoNodeException e) { }
    }
    return out;
}
