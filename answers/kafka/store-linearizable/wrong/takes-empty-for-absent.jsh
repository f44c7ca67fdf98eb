// caught by: earlier-promises-hold
// compareAndSet treats a key without a value as if it held the empty text.
// the model answer
boolean execute(Command command) {
    boolean succeeds = command.operation().equals("put") || command.expected().equals(values.getOrDefault(command.key(), ""));
    if (succeeds) values.put(command.key(), command.value());
    return succeeds;
}
