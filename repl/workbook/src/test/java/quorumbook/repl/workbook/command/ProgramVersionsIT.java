package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.input.SubmittedProgram;

/** One version of a program lives at a time, and no value is lost without a word. */
@Tag("ci")
class ProgramVersionsIT extends AtThePrompt {
    private static final String STOPPED = "The program that was running has been stopped";

    private static final String FOLLOWER = """
            ZooKeeper own = new ZooKeeper(connectString(), 10000, event -> {});
            void follow(String path) {
                try {
                    report("value", "VERSION " + new String(zk.getData(path, event -> follow(path), null)));
                    own.getSessionId();
                } catch (Exception e) { e.printStackTrace(); }
            }
            void start() throws Exception {
                own.create("/alive", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                new Thread(() -> { while (true) try { Thread.sleep(10); } catch (Exception e) { e.printStackTrace(); } }, "mine").start();
                follow("/value");
            }
            """;

    private String type(String text) {
        int before = screen.text().length();
        dialogue.submitAll(text);
        return screen.text().substring(before);
    }

    private void save(String text) throws IOException {
        AtomicFiles.write(workbook.openProgram().orElseThrow().file().path(), text);
    }

    private void await(String text) throws InterruptedException {
        Eventually.holds(Duration.ofMinutes(2), () -> screen.text().contains(text));
        assertThat(screen.text()).contains(text);
    }

    private String ownThreads() {
        return type(
                "Thread.getAllStackTraces().keySet().stream().filter(each -> each.getName().equals(\"mine\")).count()");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "final int asSnippets = 0;\nvoid count() { asSnippets++; }\n"})
    void aNewVersionEndsTheThreadsClientsAndWatchersOfTheOldOne(String more) throws Exception {
        type(
                "/goto one-shot-watches\nzk create /value 1\nzk.getData(\"/value\", event -> report(\"typed watcher\"), null)");
        save(more + FOLLOWER.replace("VERSION", "old"));
        assertThat(type("start()")).contains("old 1").doesNotContain(STOPPED);

        save(more + FOLLOWER.replace("VERSION", "new"));
        assertThat(type("start()")).containsOnlyOnce(STOPPED).contains("new 1");
        type("zk set /value 2");
        await("new 2");
        type("zk set /value 3");
        await("new 3");

        assertThat(screen.text())
                .contains("typed watcher")
                .doesNotContain("old 2", "|  Exception", "InterruptedException", "LinkageError");
        assertThat(ownThreads()).contains("==> 1");
        assertThat(type("/reset")).contains(STOPPED);
    }

    @Test
    void aVariableKeepsItsValueOrIsNamed() throws Exception {
        type("/goto one-shot-watches");
        save(
                "class Box { int size; }\nBox box = new Box();\nrecord P(int x) {}\nRunnable job() { return () -> {}; }\nvoid follow(String path) {}\n");
        type(
                "P q = new P(1)\nvar r = List.of(new P(2))\nRunnable j = job()\nRunnable k = () -> follow(\"\")\nString text = q.toString()\nlong id = zk.getSessionId()");

        assertThat(type("class Box { int size = 4; }")).contains("was replaced: j, k, q, r.");
        assertThat(type("text + box.size + (id == zk.getSessionId())")).contains("P[x=1]4true");

        assertThat(type("import java.text.*;")).contains("the imports have changed: text.");

        type("String log = zk.create(\"/log\", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)");
        assertThat(type("int helper() { return log.length(); }\nhelper()"))
                .contains("==> 4")
                .doesNotContain("NodeExists");
        assertThat(type("void follow(String path) { helper(); }\nfollow(\"\")"))
                .contains("failed: String log = zk.create", "safe to repeat");

        assertThat(type("/goto tree\nzk ls /\n/vars")).doesNotContain("null");
        assertThat(type("id")).contains("from an earlier attempt: id.");
    }

    @Test
    void aVarKeepsItsClientAndAnUnusedFieldOnlyWarns() {
        type("""
                /goto one-shot-watches
                ZooKeeper connect() throws Exception { return new ZooKeeper(connectString(), 30000, event -> {}); }""");
        type(
                "var second = connect()\nsecond.create(\"/mine\", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL)");

        assertThat(type("private int unused = List.<Integer>of().get(0);\nint one() { return 1; }\none()"))
                .contains("the task does not use unused", "==> 1");
        assertThat(type("second.exists(\"/mine\", false) != null")).contains("==> true");
        assertThat(type("import java.sql.*;\nvar day = new java.sql.Date(7)\nday.getTime()"))
                .contains("==> 7");
    }

    @Test
    void aResultThatIsShownAgainSaysThatTheProgramWasEdited() throws Exception {
        assertThat(type("/goto java-client\n/check\n/check details")).doesNotContain("You have edited");
        save("// nothing");

        assertThat(type("/check details")).contains("You have edited");
        assertThat(type("/task")).contains("You have edited");
    }

    @Test
    void aHandInHasTheDeletedHelperOfATypedLine() throws Exception {
        type(
                "/goto one-shot-watches\nvoid setUp() throws Exception { zk.create(\"/mine\", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT); }");
        type("int size(int a) { return a; }\nsetUp()\nvar old = size(1)\nold + 1");
        save("int size(int a, int b) { return a; }\nvoid follow(String path) {}\n");

        assertThat(SubmittedProgram.of(workbook.lesson().submission()).typed())
                .containsSubsequence("void setUp()", "\nsetUp()")
                .doesNotContain("old");
    }

    @Test
    @Tag("newer-jdk")
    void allThreadsStopOrAreNamed() {
        type(
                "/goto tree\nfor (int i = 0; i < 20; i++) new Thread(() -> { while (true) try { Thread.sleep(600_000); } catch (InterruptedException e) { } }, \"mine\").start();");
        assertThat(type("/jobs stop")).contains("were stopped");
        assertThat(ownThreads()).contains("==> 0");

        type("""
                var ready = new CountDownLatch(2)
                void lock(Object first, Object second) { synchronized (first) { ready.countDown(); while (ready.getCount() > 0) {} synchronized (second) {} } }
                { new Thread(() -> lock("a", "b"), "left").start(); new Thread(() -> lock("b", "a"), "right").start(); }
                while (java.lang.management.ManagementFactory.getThreadMXBean().findDeadlockedThreads() == null) Thread.sleep(10);""");
        assertThat(type("/jobs stop"))
                .contains("could not be stopped: left, right")
                .doesNotContain("were stopped");
    }

    @Test
    void aClientThatTheProgramHasAssignedToZkStaysOpen() throws Exception {
        type(
                "/goto one-shot-watches\nvoid renew() throws Exception { zk = new ZooKeeper(connectString(), 10000, event -> {}); }\nrenew()");

        assertThat(type("int edited() { return 1; }\nzk.exists(\"/\", false) != null"))
                .contains("==> true");
    }

    @Test
    void threadsThatOutliveMainCanBeStoppedAndAFileRunsAsAJob() throws Exception {
        Path file = Files.writeString(folder.resolve("Candidate.java"), """
                public class Candidate {
                    public static void main(String[] args) throws Exception {
                        ZooKeeper client = new ZooKeeper(connectString(), 30000, event -> {});
                        System.out.println("I am " + client.create("/" + args[0], null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
                        new Thread(() -> { while (true) java.util.concurrent.locks.LockSupport.park(); }, "mine").start();
                        if (args.length > 1) System.in.read();
                    }
                }""");
        type("/goto tree\n/open " + file + " first");
        assertThat(type("/open " + file + " first")).contains(STOPPED, "I am /first");
        assertThat(ownThreads()).contains("==> 1");

        type("/open " + file + " second &\n/open " + file + " third reads &");
        await("[1] I am /second");
        await("[2] I am /third");
        assertThat(type("/jobs\nzk ls /"))
                .contains("[1] /open", "[2] /open", "Threads of your Java", "second, ", "third, ");

        assertThat(type("/jobs stop\nzk ls /\n/jobs"))
                .contains("No job is running")
                .doesNotContain("first", "second", "third");
        assertThat(ownThreads()).contains("==> 0");
    }

    @Test
    void theLearnerIsToldHowToEndASession() {
        type("""
                /goto tree
                class Visitor { public static void main(String[] args) throws Exception { var client = new ZooKeeper(connectString(), 4000, event -> {}); if (args.length > 0) client.close(); } }""");
        assertThat(type("Visitor.main(new String[0]);")).contains("still open", "/java restart");
        assertThat(type("Visitor.main(new String[] {\"close\"});")).doesNotContain("still open");
        assertThat(type("quit")).contains("/exit", "zk quit");
    }
}
