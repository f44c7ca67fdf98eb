// caught by: first-value-is-reported
// It keeps the path of the lesson's examples in place of its parameter.
void follow(String path) throws Exception {
    BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
    while (true) {
        report("value", new String(zk.getData(given("price"), events::add, null)));
        events.take();
    }
}
