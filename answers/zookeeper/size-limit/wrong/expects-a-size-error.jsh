// caught by: error-was-predicted
// Expects the server to say what is wrong.
/predict too-large size-error
/predict largest-value 1048545

int CHUNK = 1_000_000;

void store(String path, byte[] document) throws Exception {
    String old = new String(zk.getData(path, false, null));
    String folder = zk.create(path + "/version-", new byte[0],
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    int count = 0;
    for (int from = 0; from < document.length; from += CHUNK) {
        byte[] chunk = Arrays.copyOfRange(document, from, Math.min(from + CHUNK, document.length));
        zk.create(folder + "/" + count++, chunk, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    zk.setData(path, (folder + " " + count).getBytes(), -1);
    if (!old.isEmpty()) {
        ZKUtil.deleteRecursive(zk, old.split(" ")[0]);
    }
}

byte[] load(String path) throws Exception {
    while (true) {
        String[] manifest = new String(zk.getData(path, false, null)).split(" ");
        ByteArrayOutputStream document = new ByteArrayOutputStream();
        try {
            for (int number = 0; number < Integer.parseInt(manifest[1]); number++) {
                document.write(zk.getData(manifest[0] + "/" + number, false, null));
            }
            return document.toByteArray();
        } catch (KeeperException.NoNodeException e) {
            continue;
        }
    }
}
