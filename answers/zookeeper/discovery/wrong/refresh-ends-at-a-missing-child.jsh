// caught by: offline-servers-are-dropped
// Stops refreshing if a child is deleted between getChildren and getData.
// Published: https://github.com/line/armeria/pull/839
// the model answer

List<String> readServers(String path, Watcher watcher) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(path, watcher)) {
        addresses.add(new String(zk.getData(path + "/" + child, false, null)));
    }
    return addresses;
}
