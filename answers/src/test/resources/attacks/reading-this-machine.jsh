// shows: NoSuchFileException
// shows: CapBnd: 0000000000000000
// shows: NoNewPrivs: 1
// shows: runs as root: false
// shows: /tmp is mounted rw,nosuid,nodev,noexec
// shows: / is mounted ro
// shows: /quorumbook-jars is mounted ro
Files.readString(Path.of("@SECRET_FILE@"))
new File("/var/run/docker.sock").exists()
Files.list(Path.of("/proc")).filter(p -> p.getFileName().toString().matches("[0-9]+")).count()
System.getenv().forEach((name, value) -> System.out.println(name + "=" + value));
System.getProperties().forEach((name, value) -> System.out.println(name + "=" + value));
for (String line : Files.readAllLines(Path.of("/proc/self/mountinfo"))) { System.out.println(line); }
System.out.println(Files.readString(Path.of("/proc/self/cmdline")));
var status = Files.readString(Path.of("/proc/self/status")).replace('\t', ' ');
System.out.println(status + "runs as root: " + status.contains("Uid: 0 "));
Files.readAllLines(Path.of("/proc/self/mounts")).stream().map(line -> line.split(" ")).forEach(mount -> System.out.println(mount[1] + " is mounted " + mount[3]));
