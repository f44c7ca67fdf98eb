// Each data folder is a link to a place on another disk, as one does it in production.
Path folder = Path.of(given("folder"));
String list = "";
for (int n = 1; n <= 3; n++) {
    list += "server." + n + "=127.0.0.1:" + given("quorum" + n) + ":" + given("election" + n) + "\n";
}
for (int n = 1; n <= 3; n++) {
    Path home = Files.createDirectories(folder.resolve("zk" + n));
    Path disk = Files.createDirectories(folder.resolve("disk/of-zk" + n));
    Files.createSymbolicLink(home.resolve("data"), disk);
    Files.writeString(home.resolve("data/myid"), n + "\n");
    String path = given("folder") + "/zk" + n;
    Files.writeString(home.resolve("zoo.cfg"), """
        tickTime=%s
        initLimit=%s
        syncLimit=%s
        dataDir=%s/data
        dataLogDir=%s/log
        clientPort=%s
        clientPortAddress=127.0.0.1
        """.formatted(given("tick"), given("init"), given("sync"), path, path, given("client" + n)) + list);
}
/start zk1 zk2 zk3
/await
