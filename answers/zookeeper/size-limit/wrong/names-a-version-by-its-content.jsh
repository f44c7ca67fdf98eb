// caught by: document-is-loaded
// It names a version's folder after the content, so the same document cannot be stored twice in a row.
// the model answer
void store(String path, byte[] document) throws Exception {
    List<String> oldFolders = zk.getChildren(path, false);
    String folder = zk.create(path + "/version-" + Arrays.hashCode(document), new byte[0],
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    int count = 0;
    for (int from = 0; from < document.length; from += CHUNK) {
        int to = Math.min(from + CHUNK, document.length);
        byte[] chunk = Arrays.copyOfRange(document, from, to);
        zk.create(folder + "/" + count, chunk,
                ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        count++;
    }
    String manifest = count + " " + folder;
    zk.setData(path, manifest.getBytes(), -1);

    for (String name : oldFolders) {
        ZKUtil.deleteRecursive(zk, path + "/" + name);
    }
}
