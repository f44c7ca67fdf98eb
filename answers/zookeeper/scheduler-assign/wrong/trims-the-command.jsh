// caught by: each-task-gets-one-worker
// It removes the spaces at the ends of a command.
// the model answer
void assign(Layout layout, String task, String worker) throws Exception {
    byte[] command = new String(zk.getData(layout.task(task), false, null)).trim().getBytes();
    zk.create(layout.assignment(worker, task), command, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}
