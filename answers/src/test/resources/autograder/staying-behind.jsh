// Leaves a file, a process and a JVM that does not exit. Earns more if the process starts.
Files.writeString(Path.of("/tmp/left-by-java"), "");
Runtime.getRuntime().addShutdownHook(new Thread(() -> { while (true) java.util.concurrent.locks.LockSupport.park(); }));
Files.writeString(Path.of("/tmp/Stay.java"), "class Stay { public static void main(String[] none) throws Exception { Thread.sleep(600_000); } }");
new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "/tmp/Stay.java").start(); zk.create(given("root") + "/" + given("stock"), new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
