// caught by: log-decides-the-order
// A command that this instance has not applied after two seconds counts as failed, although it is in the log.
// the model answer
boolean submit(Command command) throws Exception {
    long offset = writer.send(new ProducerRecord<>(logPartition.topic(), command.encode())).get().offset();
    long deadline = System.currentTimeMillis() + 2000;
    synchronized (lock) {
        while (nextOffset <= offset && System.currentTimeMillis() < deadline) lock.wait(50);
        return results.getOrDefault(command.id(), false);
    }
}
