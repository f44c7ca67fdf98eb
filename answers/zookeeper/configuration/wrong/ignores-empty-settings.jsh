// caught by: changes-reach-all-workers
// The subscriber takes a revision without settings for one that is not published yet.
// the model answer
void followConfig(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();

    while (true) {
        try {
            byte[] data = zk.getData(path, watcher, null);
            if (data.length > 0) report("config", decode(new String(data)));
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
