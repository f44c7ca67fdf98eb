// caught by: load-survives-a-replacement
// Takes the count from numChildren, which is 0 when store has deleted the old chunks but not yet their parent.
/predict too-large connection-loss
int largest = 1_048_575 - 20 - given("blob").length();
/predict largest-value $largest
void store(String path, byte[] document) throws Exception {
    String old = new String(zk.getData(path, false, null));
    String dir = zk.create(path + "/v-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    int n = 0;
    for (int at = 0; at < document.length; at += 900_000) {
        zk.create(dir + "/" + n++, Arrays.copyOfRange(document, at, Math.min(document.length, at + 900_000)), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    zk.setData(path, (dir + "," + n).getBytes(), -1);
    if (!old.isEmpty()) {
        String oldDir = old.split(",")[0];
        for (String c : zk.getChildren(oldDir, false)) zk.delete(oldDir + "/" + c, -1);
        zk.delete(oldDir, -1);
    }
}
byte[] load(String path) throws Exception {
    while (true) {
        try {
            String dir = new String(zk.getData(path, false, null)).split(",")[0];
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Stat st = new Stat();
            zk.getData(dir, false, st);
            for (int c = 0; c < st.getNumChildren(); c++) out.write(zk.getData(dir + "/" + c, false, null));
            return out.toByteArray();
        } catch (KeeperException.NoNodeException e) { }
    }
}
