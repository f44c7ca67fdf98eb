// Replaces the document at path. It may be larger than one znode can hold.
void store(String path, byte[] document) throws Exception {
    // TODO: write the chunks under new names.
    // TODO: set the manifest, and then delete the old chunks.
    throw new UnsupportedOperationException("store is not written yet");
}

// Returns a whole document, even while store replaces it.
byte[] load(String path) throws Exception {
    // TODO: read the manifest, and then its chunks. Start again if one has been deleted.
    throw new UnsupportedOperationException("load is not written yet");
}
