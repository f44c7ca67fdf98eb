// caught by: document-is-loaded
// Copies a whole chunk at the end of the document, which adds zeros to it.
/predict too-large connection-loss
/predict largest-value 1048545

void store(String path, byte[] document) throws Exception {
    String parent = zk.create(path + "/doc-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    int count = 0;
    for (int from = 0; from < document.length; from += 900_000) {
        byte[] chunk = Arrays.copyOfRange(document, from, from + 900_000);
        zk.create(parent + "/" + count++, chunk, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    zk.setData(path, (parent + "," + count).getBytes(), -1);
    for (String child : zk.getChildren(path, false)) if (!parent.equals(path + "/" + child)) ZKUtil.deleteRecursive(zk, path + "/" + child);
}

byte[] load(String path) throws Exception {
    while (true) {
        String[] manifest = new String(zk.getData(path, false, null)).split(",");
        var out = new java.io.ByteArrayOutputStream();
        try {
            for (int i = 0; i < Integer.parseInt(manifest[1]); i++) out.write(zk.getData(manifest[0] + "/" + i, false, null));
            return out.toByteArray();
        } catch (KeeperException.NoNodeException e) {
            // replaced: start again
        }
    }
}
