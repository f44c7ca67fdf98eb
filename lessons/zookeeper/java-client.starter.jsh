// Stores the text at that path, whether or not the znode exists.
void put(String path, String text) throws Exception {
    // TODO: encode the text as UTF-8, and create a persistent znode.
    // TODO: if it exists already, set its data instead.
    throw new UnsupportedOperationException("put is not written yet");
}

// Returns the text at that path, or null if there is no such znode.
String read(String path) throws Exception {
    // TODO: get the data and decode it. Catch the exception for a missing znode.
    throw new UnsupportedOperationException("read is not written yet");
}
