// caught by: offline-servers-are-dropped
// When a znode goes, it drops that address, although an older znode may still hold it.
// the model answer
Map<String, String> known = new HashMap<>();
Set<String> addresses = new TreeSet<>();

List<String> readAddresses(ZooKeeper client, String path, Watcher watcher) throws Exception {
    List<String> children = client.getChildren(path, watcher);
    for (String child : List.copyOf(known.keySet())) {
        if (!children.contains(child)) addresses.remove(known.remove(child));
    }
    for (String child : children) {
        if (known.containsKey(child)) continue;
        try {
            known.put(child, new String(client.getData(path + "/" + child, false, null)));
            addresses.add(known.get(child));
        } catch (KeeperException.NoNodeException e) {
            // It has gone offline.
        }
    }
    return addresses.isEmpty() ? readAddresses(client, path, watcher) : List.copyOf(addresses);
}
