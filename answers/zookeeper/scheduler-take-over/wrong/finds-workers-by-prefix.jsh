// caught by: earlier-promises-hold
// It takes a dead worker for alive if a live worker's name begins with its name.
// the model answer
void schedule(ZooKeeper client, Layout layout, Watcher watcher) throws Exception {
    List<String> folders = client.getChildren(layout.assign(), false);
    List<String> workers = client.getChildren(layout.workers(), watcher);
    for (String worker : folders) {
        if (workers.stream().noneMatch(name -> name.startsWith(worker))) {
            deleteFolder(client, layout, worker);
        }
    }

    if (!workers.isEmpty()) {
        for (String task : waitingTasks(client, layout, workers, watcher)) {
            assign(client, layout, task, chooseWorker(workers, task));
        }
    }
}
