// caught by: status-changes-are-seen
// The monitor leaves out a member whose status is empty.
// the model answer
Map<String, String> readMembers(ZooKeeper client, String group,
        Watcher watcher) throws Exception {
    Map<String, String> members = new TreeMap<>();
    for (String name : client.getChildren(group, watcher)) {
        try {
            byte[] data = client.getData(group + "/" + name, watcher, null);
            if (data.length > 0) members.put(name, new String(data));
        } catch (KeeperException.NoNodeException e) {
        }
    }
    return members;
}
