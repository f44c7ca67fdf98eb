// Adds 1 to the number that the znode holds as text. Other clients do the same at the same time.
void increment(String path) throws Exception {
    // TODO: read the value and its version, and write the new value with that version.
    // TODO: decide after which exceptions it is safe to try again.
    throw new UnsupportedOperationException("increment is not written yet");
}
