// caught by: wakes-up
void awaitOpen(String door) throws Exception {
    Semaphore changed = new Semaphore(0);
    while (zk.exists(door, false) != null) {
        zk.getData(door, event -> changed.release(), null);
        changed.acquire();
    }
}
