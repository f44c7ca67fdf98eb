// caught by: transient-errors-are-retried
// A permanent error that follows a transient one never leaves the helper, so the record is not parked.
// the model answer
void processWithRetries(String value, java.util.function.Consumer<String> handler) throws Exception {
    try {
        handler.accept(value);
    } catch (UncheckedIOException first) {
        while (true) {
            Thread.sleep(100);
            try {
                handler.accept(value);
                return;
            } catch (UncheckedIOException again) {
                continue;
            } catch (RuntimeException other) {
                return;
            }
        }
    }
}
