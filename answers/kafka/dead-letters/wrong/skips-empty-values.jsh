// caught by: no-record-is-lost
// It does not pass an empty value to the handler.
// the model answer
void processWithRetries(String value,
        java.util.function.Consumer<String> handler) throws Exception {
    while (true) {
        try {
            if (!value.isEmpty()) handler.accept(value);
            return;
        } catch (UncheckedIOException temporary) {
            Thread.sleep(100);
        }
    }
}
