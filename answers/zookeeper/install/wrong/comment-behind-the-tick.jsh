// caught by: settings-are-those-of-the-table
// The comment becomes part of the number.
Path folder = Path.of(given("folder"));
String list = "";
for (int n = 1; n <= 3; n++) {
    list += "server." + n + "=127.0.0.1:" + given("quorum" + n) + ":" + given("election" + n) + "\n";
}
for (int n = 1; n <= 3; n++) {
    Path home = folder.resolve("zk" + n);
    Files.createDirectories(home.resolve("data"));
    Files.writeString(home.resolve("data/myid"), n + "\n");
    Files.writeString(home.resolve("zoo.cfg"), """
        tickTime=%s # ms
        initLimit=%s
        syncLimit=%s
        dataDir=%s/data
        dataLogDir=%s/log
        clientPort=%s
        clientPortAddress=127.0.0.1
        """.formatted(given("tick"), given("init"), given("sync"), home, home, given("client" + n)) + list);
}
