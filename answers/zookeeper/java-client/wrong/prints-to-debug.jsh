// caught by: put-overwrites
// Never overwrites, and prints to find out why.
void put(String path, String text) throws Exception {
    System.out.println("DEBUG put " + path);
    zk.create(path, text.getBytes("UTF-8"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}
String read(String path) throws Exception {
    System.out.println("DEBUG read " + path);
    return new String(zk.getData(path, false, null), "UTF-8");
}
