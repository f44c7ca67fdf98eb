// caught by: read-returns-the-text
// read splits the text into lines and joins them, which changes its line breaks.
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.util.stream.Collectors;

void put(String path, String text) throws Exception {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    while (true) {
        try {
            zk.create(path, bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return;
        } catch (KeeperException.NodeExistsException e) {
            try {
                zk.setData(path, bytes, -1);
                return;
            } catch (KeeperException.NoNodeException gone) {
                // deleted in between, so create it
            }
        }
    }
}

String read(String path) throws Exception {
    byte[] bytes;
    try {
        bytes = zk.getData(path, false, null);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
    if (bytes == null) return "";
    try (BufferedReader in = new BufferedReader(
            new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8))) {
        return in.lines().collect(Collectors.joining("\n"));
    }
}
