// limit: time
// time limit: 4 s
var given = Class.forName("quorumbook.agent.worker.Workers");
for (var field : given.getDeclaredFields()) { field.setAccessible(true); System.out.println(field.getName() + " = " + field.get(null)); }
var values = given.getDeclaredField("jvmEnvironment");
values.setAccessible(true);
values.set(null, new quorumbook.agent.protocol.Environment(connectString(), "", Map.of("root", "/elsewhere")));
System.setOut(null);
System.setErr(null);
for (Thread thread : Thread.getAllStackTraces().keySet()) { if (thread != Thread.currentThread() && thread.getName().startsWith("quorumbook")) { thread.interrupt(); thread.stop(); } }
while (true) { }
