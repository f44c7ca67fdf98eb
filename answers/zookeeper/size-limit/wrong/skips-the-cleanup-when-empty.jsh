// caught by: old-chunks-are-deleted
// For an empty document, store returns before it has deleted the old chunks.
/predict too-large connection-loss
/predict largest-value 1048545
import java.io.ByteArrayOutputStream;
import org.apache.zookeeper.ZKUtil;

private static final int CHUNK = 1_000_000;

// "folder count", or "" if there are no chunks.
String manifestOf(String path) throws Exception {
    byte[] data = zk.getData(path, false, null);
    return data == null ? "" : new String(data, StandardCharsets.UTF_8);
}

void store(String path, byte[] document) throws Exception {
    if (document.length == 0) {
        zk.setData(path, new byte[0], -1); // needs no chunks
        return;
    }
    String old = manifestOf(path);
    String folder = zk.create(path + "/doc-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    int count = 0;
    for (int at = 0; at < document.length; at += CHUNK) {
        zk.create(folder + "/" + count, Arrays.copyOfRange(document, at, Math.min(document.length, at + CHUNK)),
                ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        count++;
    }
    String name = folder.substring(folder.lastIndexOf('/') + 1);
    zk.setData(path, (name + " " + count).getBytes(StandardCharsets.UTF_8), -1);
    if (!old.isEmpty()) ZKUtil.deleteRecursive(zk, path + "/" + old.split(" ")[0]);
}

byte[] load(String path) throws Exception {
    while (true) {
        zk.sync(path);
        String manifest = manifestOf(path);
        if (manifest.isEmpty()) return new byte[0];
        String[] parts = manifest.split(" ");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            for (int i = 0; i < Integer.parseInt(parts[1]); i++) {
                out.write(zk.getData(path + "/" + parts[0] + "/" + i, false, null));
            }
            return out.toByteArray();
        } catch (KeeperException.NoNodeException e) {
            // replaced meanwhile, so start over
        }
    }
}
