// caught by: document-is-loaded
// Takes the lost connection for a passing problem.
/predict too-large connection-loss
/predict largest-value 1048545

void store(String path, byte[] document) throws Exception {
    while (true) {
        try {
            zk.setData(path, document, -1);
            return;
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}

byte[] load(String path) throws Exception {
    return zk.getData(path, false, null);
}
