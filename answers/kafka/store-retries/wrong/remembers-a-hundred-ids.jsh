// caught by: earlier-promises-hold
// It keeps only the results of the last 100 writes, so it applies an older one again.
// the model answer
Deque<String> recentIds = new ArrayDeque<>();

void apply(Command command) {
    if (results.containsKey(command.id())) return;
    results.put(command.id(), execute(command));
    recentIds.add(command.id());
    if (recentIds.size() > 100) results.remove(recentIds.remove());
}
