// Calls report("value", text) with the znode's value, now and after each change.
void follow(String path) throws Exception {
    // TODO: read and set a watch, report, wait for the watch, and repeat.
    throw new UnsupportedOperationException("follow is not written yet");
}
