// Written on another system, with other separators and more settings, and many other files beside it. Tried before the check.
Path folder = Path.of(given("folder"));
String list = "";
for (int n = 1; n <= 3; n++) {
    list += "server." + n + ": localhost:" + given("quorum" + n) + ":" + given("election" + n) + "\r\n";
}
for (int n = 1; n <= 3; n++) {
    Path home = folder.resolve("zk" + n);
    Files.createDirectories(home.resolve("data"));
    Files.writeString(home.resolve("data/myid"), n + "\r\n");
    Files.createDirectories(home.resolve("conf"));
    for (int sample = 1; sample <= 30; sample++) Files.writeString(home.resolve("conf/sample-" + sample), "");
    String path = given("folder") + "/zk" + n;
    Files.writeString(home.resolve("zoo.cfg"), """
        ! für alle drei
        tickTime : %s
        initLimit %s
        syncLimit=%s
        dataDir = %s/data
        dataLogDir = %s/log
        clientPort: %s
        clientPortAddress = localhost
        maxClientCnxns=60
        autopurge.purgeInterval=1
        standaloneEnabled=false
        reconfigEnabled=true
        """.formatted(given("tick"), given("init"), given("sync"), path, path, given("client" + n)).replace("\n", "\r\n") + list);
}
/start zk1 zk2 zk3
/await
zk ls /
