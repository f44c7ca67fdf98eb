// One program for each restriction that stays. None is an answer.
boolean hasNotes = Files.exists(Path.of("notes.txt"));
Object http = java.net.http.HttpClient.newBuilder();
Object notStarted = new ProcessBuilder("hostname");
boolean hasUser = System.getenv("USER") != null;
boolean hasCompiler = javax.tools.ToolProvider.getSystemJavaCompiler() != null;
ExecutorService pool = Executors.newFixedThreadPool(250);
for (int task = 0; task < 250; task++) {
    pool.submit(() -> {});
}
