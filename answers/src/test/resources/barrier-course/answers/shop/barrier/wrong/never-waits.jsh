// caught by: waits
void awaitOpen(String door) throws Exception {
    zk.exists(door, true);
}
