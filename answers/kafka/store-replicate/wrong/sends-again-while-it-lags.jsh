// caught by: log-decides-the-order
// A command that this instance has not applied after two seconds is sent again, so all instances apply it twice.
// the model answer
boolean submit(Command command) throws Exception {
    while (true) {
        writer.send(new ProducerRecord<>(logPartition.topic(), command.encode())).get();
        long deadline = System.currentTimeMillis() + 2000;
        synchronized (lock) {
            while (!results.containsKey(command.id()) && System.currentTimeMillis() < deadline) lock.wait(50);
            if (results.containsKey(command.id())) return results.get(command.id());
        }
    }
}

void apply(Command command) {
    results.putIfAbsent(command.id(), execute(command));
}
