// caught by: tasks-move-on
// It assigns at most 100 tasks in a round, and then waits for the next event.
// the model answer
List<String> waitingTasks(Layout layout, List<String> workers, Watcher watcher) throws Exception {
    Set<String> running = new HashSet<>();
    for (String worker : workers) {
        running.addAll(zk.getChildren(layout.folder(worker), false));
    }
    List<String> tasks = new ArrayList<>(zk.getChildren(layout.tasks(), watcher));
    tasks.removeAll(running);
    return tasks.subList(0, Math.min(100, tasks.size()));
}
