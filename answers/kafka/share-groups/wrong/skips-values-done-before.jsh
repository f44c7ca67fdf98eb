// caught by: failed-tasks-are-handled
// It accepts a task without doing it if it has done one with the same value.
// the model answer
Set<String> done = new HashSet<>();

AcknowledgeType attempt(String task,
        java.util.function.Consumer<String> handler) throws Exception {
    try {
        if (!done.contains(task)) handler.accept(task);
        done.add(task);
        return AcknowledgeType.ACCEPT;
    } catch (IllegalArgumentException permanent) {
        return AcknowledgeType.REJECT;
    } catch (UncheckedIOException temporary) {
        return AcknowledgeType.RELEASE;
    }
}
