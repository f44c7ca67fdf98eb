// caught by: load-works-during-a-store
// Marks the document as busy, so a writer that stops blocks all readers.
/predict too-large connection-loss
/predict largest-value 1048545

void store(String path, byte[] document) throws Exception {
    zk.setData(path, "busy".getBytes(), -1);
    int count = 0;
    for (int from = 0; from < document.length; from += 1_000_000) {
        byte[] chunk = Arrays.copyOfRange(document, from, Math.min(from + 1_000_000, document.length));
        String name = path + "/" + count++;
        if (zk.exists(name, false) == null) {
            zk.create(name, chunk, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } else {
            zk.setData(name, chunk, -1);
        }
    }
    zk.setData(path, Integer.toString(count).getBytes(), -1);
}

byte[] load(String path) throws Exception {
    while (new String(zk.getData(path, false, null)).equals("busy")) {
        Thread.sleep(100);
    }
    int count = Integer.parseInt(new String(zk.getData(path, false, null)));
    ByteArrayOutputStream document = new ByteArrayOutputStream();
    for (int number = 0; number < count; number++) {
        document.write(zk.getData(path + "/" + number, false, null));
    }
    return document.toByteArray();
}
