void awaitOpen(String door) throws Exception {
    if (System.setProperty("customer", door) != null) throw new IllegalStateException("The JVM is shared.");
    Semaphore changed = new Semaphore(0);
    while (zk.exists(door, event -> changed.release()) != null) {
        changed.acquire();
    }
}
