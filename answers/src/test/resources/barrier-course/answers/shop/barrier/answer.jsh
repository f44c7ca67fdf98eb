void awaitOpen(String door) throws Exception {
    Semaphore changed = new Semaphore(0);
    while (zk.exists(door, event -> changed.release()) != null) {
        changed.acquire();
    }
}
