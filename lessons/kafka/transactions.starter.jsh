// Writes each record of input to output exactly once, with the same key and the value in upper case.
void convert(String input, String output, String group, String instance) throws Exception {
    // TODO: create a transactional producer, and a consumer in that group.
    // TODO: poll in a loop, and commit the results together with the offsets.
    throw new UnsupportedOperationException("convert is not written yet");
}
