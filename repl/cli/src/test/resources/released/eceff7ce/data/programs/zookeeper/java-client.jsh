// zookeeper/java-client
//
// Write the following two methods. Both may have a `throws` clause.
//
// • `void put(String path, String text)` stores the text as UTF-8. If
//   the znode is missing, `put` creates it as a persistent znode. You
//   may assume that its parent exists. If the znode already exists,
//   `put` sets its data without deleting the znode.
// • `String read(String path)` returns the znode's text, or `null` if
//   there is no such znode. You may assume that an existing znode has
//   data.
//
// Between two calls, another client may change or delete the znodes.
//
// A starter file has unfinished versions of both methods.
//
// /task shows this task with your values and your last result.
// --------------------------------------------------------------------

// Stores the text at that path, whether or not the znode exists.
void put(String path, String text) throws Exception {
    byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
    // TODO: encode the text as UTF-8, and create a persistent znode.
    // TODO: if it exists already, set its data instead.
    throw new UnsupportedOperationException("put is not written yet");
}

// Returns the text at that path, or null if there is no such znode.
String read(String path) throws Exception {
    // TODO: get the data and decode it. Catch the exception for a
    // missing znode.
    throw new UnsupportedOperationException("read is not written yet");
}
