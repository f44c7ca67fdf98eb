package quorumbook.labs.zookeeper.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.observe.Role;

class InstallTest {
    private static final NodeId ZK1 = NodeId.zk(1);
    private static final NodeId ZK2 = NodeId.zk(2);
    private static final NodeId ZK3 = NodeId.zk(3);

    private final Given given = new Install().given(7);
    private final InstallPlan plan = new InstallPlan(given);
    private final Map<String, String> noted = new LinkedHashMap<>();

    @BeforeEach
    void theGoal() {
        noted.put("looked below the folder", plan.folder());
        noted.put("servers were started from", plan.folder());
        for (NodeId server : InstallPlan.SERVERS) {
            noted.put("file " + server + "/zoo.cfg", file(server));
            noted.put("file " + server + "/data/myid", server.number() + "\n");
            noted.put(InstallRun.role(server, 1).name(), role(server).name());
            noted.put(InstallRun.role(server, 2).name(), role(server).name());
            noted.put("members by " + server, list() + "version=0");
            noted.put("settings of " + server, settings() + "electionAlg=3\n");
            noted.put(
                    "disk of " + server,
                    "data/version-2/currentEpoch\ndata/version-2/snapshot.0\nlog/version-2/log.100000001");
        }
        noted.put("written", "now");
        noted.put("read after the restart", "now");
    }

    private static Role role(NodeId server) {
        return server.equals(ZK3) ? Role.LEADER : Role.FOLLOWER;
    }

    private String settings() {
        return "tickTime=" + plan.tick() + "\ninitLimit=" + plan.initLimit() + "\nsyncLimit=" + plan.syncLimit() + "\n";
    }

    private String list() {
        return InstallPlan.SERVERS.stream().map(plan::serverLine).collect(Collectors.joining("\n")) + "\n";
    }

    private String file(NodeId server) {
        return settings() + "dataDir=" + plan.dataDir(server) + "\ndataLogDir=" + plan.dataLogDir(server)
                + "\nclientPort=" + plan.ports(server).client() + "\nclientPortAddress=127.0.0.1\n" + list();
    }

    private History history() {
        List<Event> events = new ArrayList<>();
        noted.forEach((name, value) -> events.add(new Event.Noted(Instant.EPOCH, name, value)));
        return new History(given, events);
    }

    private void edit(NodeId server, String from, String to) {
        edit("file " + server + "/zoo.cfg", from, to);
    }

    private void edit(String name, String from, String to) {
        assertThat(noted.get(name)).contains(from);
        noted.put(name, Objects.requireNonNull(noted.get(name)).replace(from, to));
    }

    private Verdict judge(String check) {
        return new Install()
                .checks().stream()
                        .filter(each -> each.id().equals(check))
                        .findFirst()
                        .map(Check::judge)
                        .orElseThrow()
                        .apply(history());
    }

    private String failure(String check) {
        assertThat(judge(check)).isInstanceOf(Verdict.Fail.class);
        return ((Verdict.Fail) judge(check)).actual();
    }

    @Test
    void acceptsTheGoal() {
        assertThat(new Install().checks())
                .allSatisfy(check -> assertThat(check.judge().apply(history())).isInstanceOf(Verdict.Pass.class));
        assertThat(FileChecks.mayBeStarted(history())).isTrue();
    }

    @Test
    void cannotTellAnythingWithoutALook() {
        History nothing = new History(given, List.of());

        assertThat(new Install().checks())
                .allSatisfy(check -> assertThat(check.judge().apply(nothing)).isInstanceOf(Verdict.Unknown.class));
        assertThat(FileChecks.mayBeStarted(nothing)).isFalse();
    }

    @Test
    void neverPassesAnEmptyFolder() {
        noted.keySet().removeIf(name -> !name.equals("looked below the folder"));

        assertThat(new Install().checks())
                .noneSatisfy(check -> assertThat(check.judge().apply(history())).isInstanceOf(Verdict.Pass.class));
        assertThat(failure("files-name-their-places")).contains("zk1/zoo.cfg, zk2/zoo.cfg, zk3/zoo.cfg");
    }

    @Test
    void aFileThatIsNotThereWasMissedInTheFolder() {
        noted.remove("file zk2/data/myid");
        assertThat(shownBy("myid-tells-who")).containsExactly("looked below the folder");
        noted.remove("file zk2/zoo.cfg");
        assertThat(shownBy("files-name-their-places")).containsExactly("looked below the folder");
        theGoal();
        noted.put("file zk2/data/myid", "3");
        assertThat(shownBy("myid-tells-who")).containsExactly("file zk2/data/myid");
    }

    /** The names of what was noted when the claim broke. */
    private List<String> shownBy(String check) {
        assertThat(judge(check)).isInstanceOf(Verdict.Fail.class);
        return ((Verdict.Fail) judge(check))
                .events().stream()
                        .map(index -> ((Event.Noted) history().events().get(index)).name())
                        .toList();
    }

    @Test
    void givesNinePortsThatAllDiffer() {
        for (long seed = 0; seed < 200; seed++) {
            InstallPlan any = new InstallPlan(new Install().given(seed));
            List<Integer> ports = new ArrayList<>();
            for (NodeId server : InstallPlan.SERVERS) {
                HandInstalled.Doors doors = any.ports(server);
                ports.addAll(List.of(doors.client(), doors.quorum(), doors.election()));
            }
            assertThat(ports).doesNotHaveDuplicates().allMatch(port -> port >= 21_000 && port < 30_000);
        }
    }

    @Test
    void avoidsATemporaryFolderWhoseNameAServerWouldMisread() {
        assertThat(InstallPlan.inAscii("C:\\Users\\李雷\\AppData\\Local\\Temp")).isASCII();
        assertThat(InstallPlan.inAscii("/var/my files")).isEqualTo("/var/my files");
    }

    @Test
    void acceptsTheNewerForm() {
        for (NodeId server : InstallPlan.SERVERS) {
            edit(server, "clientPort=" + plan.ports(server).client() + "\nclientPortAddress=127.0.0.1\n", "# none\n");
            for (NodeId each : InstallPlan.SERVERS) {
                edit(
                        server,
                        plan.serverLine(each) + "\n",
                        plan.serverLine(each).replace("127.0.0.1", "localhost") + ":participant;127.0.0.1:"
                                + plan.ports(each).client() + "\n");
            }
        }

        assertThat(FileChecks.mayBeStarted(history())).isTrue();
    }

    @Test
    void namesTheFileThatWasMeant() {
        noted.put("file zk2/zoo.conf", noted.remove("file zk2/zoo.cfg"));

        assertThat(failure("files-name-their-places")).contains("zk2/zoo.cfg", "zk2/zoo.conf");
    }

    @Test
    void neverStartsServersInOtherFolders() {
        edit(ZK1, plan.dataDir(ZK1), "/var/lib/zookeeper");
        assertThat(failure("files-name-their-places")).contains("/var/lib/zookeeper");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void neverStartsServersWhoseLogGoesElsewhere() {
        edit(ZK3, plan.dataLogDir(ZK3), plan.dataLogDir(ZK2));
        assertThat(failure("files-name-their-places")).contains("…/zk2/log");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void saysThatNobodyReplacesNames() {
        edit(ZK1, plan.folder() + "/zk1/data", "$folder/zk1/data");
        assertThat(failure("files-name-their-places")).contains("does not expand $");
        edit(ZK1, "$folder/zk1/data", "data");
        assertThat(failure("files-name-their-places")).contains("where the server is started");
    }

    @Test
    void refusesAClientDoorThatIsOpenToAll() {
        edit(ZK2, "clientPortAddress=127.0.0.1\n", "");
        assertThat(failure("files-name-their-places")).contains("every address");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void knowsWhosePortWasTaken() {
        edit(
                ZK2,
                "clientPort=" + plan.ports(ZK2).client(),
                "clientPort=" + plan.ports(ZK1).client());
        assertThat(failure("files-name-their-places")).contains("the client port of zk1");
    }

    @Test
    void seesThatTwoPortsAreSwapped() {
        HandInstalled.Doors doors = plan.ports(ZK1);
        edit(ZK2, doors.quorum() + ":" + doors.election(), doors.election() + ":" + doors.quorum());
        assertThat(failure("server-lines-are-one-list")).contains("C and D are swapped");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void seesThatAPortStandsTwice() {
        edit(ZK3, ":" + plan.ports(ZK2).election(), ":" + plan.ports(ZK1).election());
        assertThat(failure("server-lines-are-one-list")).contains("D of server.1", "D of server.2");
    }

    @Test
    void refusesAListThatLacksAServerOrHasOneTooMany() {
        edit(ZK1, plan.serverLine(ZK3), "#");
        assertThat(failure("server-lines-are-one-list")).contains("server.3");
        theGoal();
        edit(ZK1, plan.serverLine(ZK3), plan.serverLine(ZK3) + "\nserver.4=127.0.0.1:1:2");
        assertThat(failure("server-lines-are-one-list")).contains("server.4");
    }

    @Test
    void refusesALineThatNoServerCouldRead() {
        edit(ZK1, plan.serverLine(ZK2), "server.2=127.0.0.1:2888");
        assertThat(failure("server-lines-are-one-list")).contains("127.0.0.1:2888");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void refusesAnotherMachine() {
        edit(ZK1, plan.serverLine(ZK2), plan.serverLine(ZK2).replace("127.0.0.1", "zoo2.example.org"));
        assertThat(failure("server-lines-are-one-list")).contains("zoo2.example.org");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void startsServersWithoutAListSinceThatIsWorthSeeing() {
        for (NodeId server : InstallPlan.SERVERS) {
            edit(server, list(), "");
        }
        assertThat(failure("server-lines-are-one-list")).contains("ensemble of its own");
        assertThat(FileChecks.mayBeStarted(history())).isTrue();
        edit(ZK1, "tickTime", list() + "tickTime");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void neverStartsServersWhoseListIsElsewhere() {
        edit(ZK1, list(), "dynamicConfigFile=/tmp/list\n");
        assertThat(failure("files-name-their-places")).contains("/tmp/list");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void tellsWhereMyidLiesInstead() {
        noted.put("file zk1/myid", noted.remove("file zk1/data/myid"));
        assertThat(failure("myid-tells-who")).contains("there is zk1/myid");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void tellsWhoseNumberItIs() {
        noted.put("file zk1/data/myid", "2");
        assertThat(failure("myid-tells-who")).contains("take itself for server 2");
    }

    @Test
    void readsTheNumberAsAServerDoes() {
        noted.put("file zk1/data/myid", "1 \n");
        assertThat(failure("myid-tells-who")).contains("with its spaces");
        noted.put("file zk1/data/myid", "1\r\n# mine\n");
        assertThat(judge("myid-tells-who")).isInstanceOf(Verdict.Pass.class);
        noted.put("file zk1/data/myid", "01");
        assertThat(judge("myid-tells-who")).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesThreeThatAreAlone() {
        for (NodeId server : InstallPlan.SERVERS) {
            noted.put(InstallRun.role(server, 1).name(), Role.STANDALONE.name());
        }
        assertThat(failure("one-leads-and-two-follow")).contains("each server runs alone");
    }

    @Test
    void refusesAnEnsembleThatIsNoneAfterARestart() {
        noted.put(InstallRun.role(ZK1, 2).name(), Role.STANDALONE.name());
        assertThat(failure("one-leads-and-two-follow")).contains("zk1 standalone");
        theGoal();
        noted.put("read after the restart", "");
        assertThat(failure("one-leads-and-two-follow")).isEqualTo("it is not");
    }

    @Test
    void cannotTellIfTheyNeverAgreedOrTheSecondStartWasNotSeen() {
        noted.put(InstallRun.role(ZK1, 1).name(), Role.LOOKING.name());
        assertThat(judge("one-leads-and-two-follow")).isInstanceOf(Verdict.Unknown.class);
        theGoal();
        noted.remove(InstallRun.role(ZK1, 2).name());
        assertThat(judge("one-leads-and-two-follow")).isInstanceOf(Verdict.Unknown.class);
        theGoal();
        noted.remove("read after the restart");
        assertThat(judge("one-leads-and-two-follow")).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void refusesAServerThatEndsByItself() {
        noted.put("end of " + ZK2, "initLimit is not set");
        assertThat(failure("one-leads-and-two-follow")).contains("zk2", "initLimit is not set");
        noted.remove("members by " + ZK1);
        assertThat(judge("ensemble-has-three-voters")).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void chargesNobodyForAHindranceOnOurSide() {
        noted.keySet().removeIf(name -> !name.startsWith("file ") && !name.equals("looked below the folder"));
        noted.put("hindered", "Port 21000 of zk1 is held by another program on this machine.");

        assertThat(judge("one-leads-and-two-follow"))
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        unknown -> assertThat(unknown.why()).contains("Port 21000"));
        assertThat(judge("files-name-their-places")).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void explainsThatLimitsAreTicks() {
        edit(ZK2, "initLimit=" + plan.initLimit(), "initLimit=" + plan.initLimit() * plan.tick());
        assertThat(failure("settings-are-those-of-the-table")).contains("ticks, not milliseconds");
        edit(ZK2, "tickTime=" + plan.tick(), "tickTime=2000");
        assertThat(failure("settings-are-those-of-the-table")).contains("tickTime=2000");
    }

    @Test
    void neverStartsAnEnsembleThatCouldWaitForHours() {
        edit(ZK2, "initLimit=" + plan.initLimit() + "\n", "");
        assertThat(failure("settings-are-those-of-the-table")).contains("does not say initLimit");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void readsASettingAsAServerDoes() {
        edit(ZK1, "syncLimit=" + plan.syncLimit(), "syncLimit = 0" + plan.syncLimit());
        assertThat(judge("settings-are-those-of-the-table")).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesAServerThatRunsWithOtherSettingsThanItsFileSeemsToSay() {
        edit("settings of " + ZK2, "tickTime=" + plan.tick(), "tickTime=3000");
        assertThat(failure("settings-are-those-of-the-table")).contains("tickTime=3000");
        theGoal();
        edit("settings of " + ZK3, "syncLimit=" + plan.syncLimit(), "syncLimit=" + plan.syncLimit() + "0");
        assertThat(failure("settings-are-those-of-the-table")).contains("syncLimit=" + plan.syncLimit() + "0");
    }

    @Test
    void cannotTellWithWhatAServerRunsThatDoesNotSay() {
        noted.put("settings of " + ZK1, "");
        assertThat(judge("settings-are-those-of-the-table")).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void judgesHistoriesOfBeforeServersWereAskedForTheirSettings() {
        InstallPlan.SERVERS.forEach(server -> noted.remove("settings of " + server));
        acceptsTheGoal();
    }

    @Test
    void refusesALogBesideTheSnapshots() {
        noted.put("disk of " + ZK2, "data/version-2/log.100000001\ndata/version-2/snapshot.0");
        assertThat(failure("log-and-snapshots-lie-apart")).contains("zk2/data/version-2/log.…");
    }

    @Test
    void cannotTellWhereALogLiesThatWasNotWritten() {
        noted.put("disk of " + ZK2, "data/version-2/snapshot.0");
        assertThat(judge("log-and-snapshots-lie-apart")).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void refusesAnObserverAndAListThatIsTooShort() {
        String line = plan.serverLine(ZK3);
        noted.put("members by " + ZK2, list().replace(line, line + ":observer;127.0.0.1:1"));
        assertThat(failure("ensemble-has-three-voters")).contains("zk2", "server.3 as observer");
        noted.put("members by " + ZK2, "version=0");
        assertThat(failure("ensemble-has-three-voters")).contains("voters: none");
    }

    @Test
    void refusesAVoteThatWeighsNothing() {
        noted.put("members by " + ZK1, list() + "group.1=1:2:3\nweight.1=1\nweight.2=1\nweight.3=0\n");
        assertThat(failure("ensemble-has-three-voters")).contains("server.3 with weight 0");
        edit("members by " + ZK1, "weight.3=0", "weight.3=1");
        assertThat(judge("ensemble-has-three-voters")).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void seesABlankBehindAServerLineAsAServerDoes() {
        edit(ZK2, plan.serverLine(ZK3), plan.serverLine(ZK3) + " ");
        assertThat(failure("server-lines-are-one-list")).contains("␣", "part of the last port");
        assertThat(FileChecks.mayBeStarted(history())).isFalse();
    }

    @Test
    void findsNoAddressBehindANameWithAWideBlank() {
        edit(ZK2, "clientPortAddress=", "clientPortAddress\u3000=");
        assertThat(failure("files-name-their-places")).contains("every address", "wide space");
    }
}
