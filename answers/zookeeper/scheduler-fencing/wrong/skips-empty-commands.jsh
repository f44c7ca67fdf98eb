// caught by: earlier-promises-hold
// It does not assign a task whose command is empty.
// the model answer
void assign(Term term, String task, String worker) throws Exception {
    byte[] command = term.client().getData(term.layout().task(task), false, null);
    if (command.length == 0) return;
    write(term, Op.create(term.layout().assignment(worker, task), command,
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
}
