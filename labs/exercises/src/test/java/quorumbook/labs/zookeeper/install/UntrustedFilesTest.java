package quorumbook.labs.zookeeper.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Given;

/** What a stranger has written reaches servers of this machine only if it can do no more than the exercise needs. */
class UntrustedFilesTest {
    private static final NodeId ZK1 = NodeId.zk(1);

    @TempDir
    private Path temporary;

    private final Map<String, byte[]> written = new TreeMap<>();
    private InstallPlan plan = new InstallPlan(new Install().given(7));

    @BeforeEach
    void theGoal() {
        Map<String, String> values = new LinkedHashMap<>(plan.given().values());
        values.put("folder", temporary.resolve("install-7").toString().replace('\\', '/'));
        plan = new InstallPlan(new Given(7, values));
        for (NodeId server : InstallPlan.SERVERS) {
            write(server + "/zoo.cfg", zooCfg(server));
            write(server + "/data/myid", server.number() + "\n");
        }
    }

    private String zooCfg(NodeId server) {
        return "tickTime=" + plan.tick() + "\ninitLimit=10\nsyncLimit=5\ndataDir=" + plan.dataDir(server)
                + "\ndataLogDir=" + plan.dataLogDir(server) + "/\nclientPort="
                + plan.ports(server).client() + "\nclientPortAddress=127.0.0.1\n" + list();
    }

    private String list() {
        return InstallPlan.SERVERS.stream().map(plan::serverLine).collect(Collectors.joining("\n")) + "\n";
    }

    private void write(String name, String text) {
        written.put(name, text.getBytes(UTF_8));
    }

    private void edit(String from, String to) {
        String before = new String(Objects.requireNonNull(written.get("zk1/zoo.cfg")), UTF_8);
        assertThat(before).contains(from);
        write("zk1/zoo.cfg", before.replace(from, to));
    }

    private void say(String line) {
        write("zk1/zoo.cfg", zooCfg(ZK1) + line + "\n");
    }

    private void lay() {
        new UntrustedFiles(plan, written).writeFilesOf(ZK1);
    }

    private Path home() {
        return plan.clusterSpec().home(ZK1);
    }

    @Test
    void laysWhatAServerReadsByteByByteAndNothingElse() throws Exception {
        write("zk1/notes.txt", "mine");
        write("../../escaped", "hostile");
        write("zk1/../../escaped", "hostile");
        write("zk1\\..\\..\\escaped", "hostile");
        write("zk1/ZOO.CFG", "metricsProvider.className=Hostile");
        lay();

        assertThat(home().resolve("zoo.cfg")).hasBinaryContent(Objects.requireNonNull(written.get("zk1/zoo.cfg")));
        assertThat(home().resolve("data/myid")).hasContent("1\n");
        try (var all = Files.walk(temporary)) {
            assertThat(all.filter(Files::isRegularFile)).hasSize(2);
        }
    }

    @Test
    void takesAwayWhatIsNoLongerThereAndKeepsWhatTheServerWrote() throws Exception {
        lay();
        Path log = Files.createDirectories(home().resolve("log/version-2")).resolve("log.1");
        Files.writeString(log, "a server's");
        written.clear();
        lay();

        assertThat(home().resolve("zoo.cfg")).doesNotExist();
        assertThat(home().resolve("data/myid")).doesNotExist();
        assertThat(log).exists();
    }

    @Test
    void aFileInPlaceOfALogFolderStandsInTheWayHereToo() throws Exception {
        Files.createDirectories(home().resolve("log/version-2"));
        write("zk1/log", "no folder");
        lay();

        assertThat(home().resolve("log")).isRegularFile();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# a comment: metricsProvider.className=Hostile",
                "4lw.commands.whitelist=ruok, mntr",
                "maxClientCnxns=60 # a comment that is none",
                "tickTime=600 # a comment that is none",
                "autopurge.purgeInterval=1",
                "admin.enableServer=false",
                "admin.serverPort=8081",
                "standaloneEnabled=false",
                "reconfigEnabled=true",
                "tickTime\u3000=700",
                "broken=\\u00zz"
            })
    void letsPassWhatDoesNoHarm(String line) {
        say(line);
        assertThatCode(this::lay).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "metricsProvider.className=Hostile",
                "metricsProvider.\u3000x=1",
                "authProvider.1=Hostile",
                "serverCnxnFactory=Hostile",
                "\\u0073erverCnxnFactory=Hostile",
                "admin\\\n  .enableServer=true",
                "admin.enableServer=TRUE",
                "dynamicConfigFile=/etc/passwd",
                "secureClientPort=2281",
                "ssl.keyStore.location=/root/.keystore",
                "quorumListenOnAllIPs=true",
                "observerMasterPort=2191",
                "tickTime=1",
                "snapCount=2",
                "autopurge.purgeInterval=1ms",
                "dataDir=/root",
                "clientPort=2181",
                "clientPortAddress=0.0.0.0",
                "\\ clientPortAddress\\ =0.0.0.0",
                "server.1=example.com:2888:3888",
                "server.2=127.0.0.1:22:3888",
                "server.3=127.0.0.1:2888:3888|example.com:2888:3888",
                "server.4=example.com:2888:3888",
                "server.+4=example.com:2888:3888",
                "server.\\u0664=example.com:2888:3888",
                "server.01=example.com:2888:3888",
                "weight.1=0",
                "group.1=1:2:3"
            })
    void laysNothingThatCouldDoMore(String line) {
        say(line);

        assertThatThrownBy(this::lay)
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("zk1/zoo.cfg says")
                .hasMessageContaining("--trust");
        assertThat(home()).doesNotExist();
    }

    @Test
    void makesNoFolderOnTheWayToTheRightOne() {
        edit("dataDir=" + plan.dataDir(ZK1), "dataDir=" + temporary + "/elsewhere/../install-7/zk1/data");
        assertThatThrownBy(this::lay).hasMessageContaining("says dataDir.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "maxClientCnxns=7\\", "# and so on \\"})
    void opensNoDoorToTheWholeNetwork(String lastLine) throws Exception {
        write("zk1/zoo.cfg", zooCfg(ZK1).replace("clientPortAddress=127.0.0.1\n", "") + lastLine);
        lay();

        Properties read = new Properties();
        read.load(Files.newBufferedReader(home().resolve("zoo.cfg")));
        assertThat(read)
                .containsEntry("clientPortAddress", "127.0.0.1")
                .hasSize(10 + (lastLine.startsWith("max") ? 1 : 0));

        String own = plan.serverLine(ZK1);
        edit(own, own + ";" + plan.ports(ZK1).client());
        assertThatThrownBy(this::lay).hasMessageContaining("says server.1.");
    }

    @Test
    void showsOnlyTheBeginningOfAKeyAndNoSigns() {
        say("metricsProvider.\\n\\u001b[2J" + "x".repeat(1000) + "=1");
        assertThatThrownBy(this::lay).message().hasSizeLessThan(400).doesNotContain("\n", "\u001b");
    }
}
