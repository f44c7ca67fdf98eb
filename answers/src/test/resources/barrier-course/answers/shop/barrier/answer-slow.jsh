void awaitOpen(String door) throws Exception {
    Thread.sleep(700);
    Semaphore changed = new Semaphore(0);
    while (zk.exists(door, event -> changed.release()) != null) {
        changed.acquire();
        Thread.sleep(700);
    }
}
