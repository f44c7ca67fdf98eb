// caught by: reads-are-current
// get takes a log whose last offset is 0 for an empty one, and does not wait.
// the model answer
String get(String key) throws Exception {
    long last = endOffset(logPartition) - 1;
    if (last > 0) awaitApplied(last + 1);
    synchronized (lock) {
        return values.get(key);
    }
}
