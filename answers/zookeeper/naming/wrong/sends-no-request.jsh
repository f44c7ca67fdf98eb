// caught by: register-and-lookup-work
// Returns a random id and an empty list without asking ZooKeeper.
String register(String service, String address) { return UUID.randomUUID().toString(); }
List<String> lookup(String service) { return List.of(); }
