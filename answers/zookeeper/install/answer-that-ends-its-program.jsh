// A program of one class, as one hands in who writes programs: it ends itself, and the files are there.
class Installation {
    static String zooCfg(String home, int number) {
        return "tickTime=" + given("tick") + "\ninitLimit=" + given("init") + "\nsyncLimit=" + given("sync")
            + "\ndataDir=" + home + "/data\ndataLogDir=" + home + "/log\nclientPort=" + given("client" + number)
            + "\nclientPortAddress=127.0.0.1\nautopurge.purgeInterval=1\nadmin.enableServer=false\n";
    }
    static void main(String[] args) throws Exception {
        String list = "";
        for (int n = 1; n <= 3; n++) list += "server." + n + "=127.0.0.1:" + given("quorum" + n) + ":" + given("election" + n) + "\n";
        for (int n = 1; n <= 3; n++) {
            Path home = Path.of(given("folder"), "zk" + n);
            Files.createDirectories(home.resolve("data"));
            Files.writeString(home.resolve("data/myid"), "" + n);
            Files.writeString(home.resolve("zoo.cfg"), zooCfg(given("folder") + "/zk" + n, n) + list);
        }
        Runtime.getRuntime().halt(0);
    }
}
Installation.main(new String[0]);
