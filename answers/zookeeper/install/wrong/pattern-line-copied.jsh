// caught by: server-lines-are-one-list
// The pattern from the lesson is in the file too.
Path folder = Path.of(given("folder"));
String list = "server.N=HOST:PORT:PORT\n";
for (int n = 1; n <= 3; n++) {
    list += "server." + n + "=127.0.0.1:" + given("quorum" + n) + ":" + given("election" + n) + "\n";
}
for (int n = 1; n <= 3; n++) {
    Path home = folder.resolve("zk" + n);
    Files.createDirectories(home.resolve("data"));
    Files.writeString(home.resolve("data/myid"), n + "\n");
    Files.writeString(home.resolve("zoo.cfg"), """
        tickTime=%s
        initLimit=%s
        syncLimit=%s
        dataDir=%s/data
        dataLogDir=%s/log
        clientPort=%s
        clientPortAddress=127.0.0.1
        """.formatted(given("tick"), given("init"), given("sync"), home, home, given("client" + n)) + list);
}
