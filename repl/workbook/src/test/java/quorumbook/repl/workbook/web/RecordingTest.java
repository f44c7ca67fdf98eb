package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Check;
import quorumbook.labs.LabId;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.PartitionSight;
import quorumbook.labs.observe.ReplicaSight;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.observe.StoredTree;
import quorumbook.labs.observe.Zxid;
import quorumbook.repl.attempt.ComparedReport;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.page.Page;

class RecordingTest {
    private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");

    private final Recording recording = new Recording();

    private static Instant at(long millis) {
        return START.plusMillis(millis);
    }

    private void observe(long millis, int counter, Role... roles) {
        List<ServerSight> servers = new ArrayList<>();
        for (Role role : roles) {
            boolean serves = role == Role.LEADER || role == Role.FOLLOWER;
            servers.add(new ServerSight(
                    NodeId.zk(servers.size() + 1),
                    role == Role.DOWN ? Condition.STOPPED : Condition.RUNNING,
                    role,
                    serves ? Optional.of(new Zxid(1, counter)) : Optional.empty()));
        }
        recording.observed(new Observation(at(millis), servers));
    }

    private void done(long millis, int server, String verb) {
        recording.happened(new Event.Done(at(millis), new Proof(NodeId.zk(server), verb, at(millis), List.of("seen"))));
    }

    private List<String> captions() {
        return recording.frames().stream()
                .flatMap(frame -> frame.captions().stream())
                .map(Caption::text)
                .toList();
    }

    private StageView stage(long millis, StageView.Mode mode) {
        Frame now = new Frame(Long.MAX_VALUE, at(millis), List.of(), recording.current());
        return StageView.of(now, recording.frames(), mode, Set.of(Capability.KILL), Set.of(0x77L));
    }

    private ServerRow row() {
        return stage(0, StageView.Mode.LIVE).rows().get(0);
    }

    @Test
    void anEventThatBecomesKnownLateIsListedAndDrawnAtItsOwnTime() {
        observe(0, 7, Role.LEADER);
        done(41_700, 1, "killed");
        recording.happened(new Event.Reported(at(38_400), "copy 1", "acquired", ""));
        recording.happened(new Event.Phase(at(41_200), "next"));

        assertThat(stage(42_000, StageView.Mode.LIVE).events())
                .extracting(line -> line.caption().text().strip())
                .containsExactly("zk1 killed", "Check: next", "copy 1 reported acquired");
        assertThat(recording.frames())
                .filteredOn(frame -> frame.at().equals(at(38_400)))
                .singleElement()
                .extracting(Frame::state)
                .isEqualTo(recording.frames().get(0).state());
    }

    @Test
    void eachStepOfAnElectionIsAFrameAndVotesAreDrawnUntilTheVoterServes() {
        observe(0, 7, Role.FOLLOWER, Role.FOLLOWER, Role.LEADER);
        done(100, 3, "killed");
        assertThat(row().cards().get(2).role()).contains("down");
        assertThat(row().cards().get(2).facts()).contains(Map.entry("last", "0x100000007"));

        recording.happened(new Event.Voted(at(150), NodeId.zk(1), 2, 2, new Zxid(1, 7), 1));
        observe(120, 7, Role.FOLLOWER, Role.FOLLOWER, Role.DOWN);
        observe(200, 7, Role.LOOKING, Role.FOLLOWER, Role.DOWN);
        assertThat(row().votes()).hasSize(1);
        assertThat(row().cards().get(0).note()).isEqualTo("votes for zk2");

        observe(400, 7, Role.FOLLOWER, Role.LEADER, Role.DOWN);
        assertThat(row().votes()).isEmpty();
        assertThat(captions())
                .containsExactly(
                        "zk3 killed", "zk1 votes for zk2: epoch 1, 0x100000007", "zk1 now follows", "zk2 now leads");
    }

    @Test
    void aKillIsListedBeforeItsEffectsAndAnOlderObservationDoesNotUndoIt() {
        observe(0, 7, Role.FOLLOWER, Role.LEADER);
        recording.stopped(NodeId.zk(2), at(100));
        observe(90, 7, Role.LOOKING, Role.LEADER);
        done(150, 2, "killed");

        assertThat(row().cards().get(1).role()).contains("down");
        assertThat(captions()).containsExactly("zk2 killed", "zk1 looks for a leader");
    }

    @Test
    void aCutLinkIsDrawnUntilEitherServerRejoins() {
        observe(0, 1, Role.FOLLOWER, Role.FOLLOWER, Role.LEADER);
        done(1, 1, "cut off from zk3");
        assertThat(row().cuts()).extracting(ServerRow.Arc::key).containsExactly("cut-zk1-zk3");
        done(2, 3, "rejoined");
        done(3, 2, "isolated");
        assertThat(row().cuts()).extracting(ServerRow.Arc::key).containsExactly("cut-zk1-zk2", "cut-zk2-zk3");
    }

    @Test
    void onlyActionsThatTheRuntimeSupportsAreOffered() {
        observe(0, 1, Role.DOWN);

        assertThat(row().cards().get(0).choices())
                .containsExactly(
                        new ServerCard.Choice(ServerAction.KILL, false),
                        new ServerCard.Choice(ServerAction.STOP, false),
                        new ServerCard.Choice(ServerAction.START, true),
                        new ServerCard.Choice(ServerAction.RESTART, false),
                        new ServerCard.Choice(ServerAction.LOGS, true),
                        new ServerCard.Choice(ServerAction.WIPE, true));
    }

    @Test
    void underLoadTheFramesAreBoundedAndFaultsAreKeptLongest() {
        observe(0, 0, Role.LEADER, Role.FOLLOWER);
        observe(5_000, 0, Role.LEADER, Role.FOLLOWER);
        assertThat(recording.frames()).hasSize(1);
        done(5_000, 2, "killed");
        for (int step = 1; step <= 10 * FrameBuffer.CAPACITY; step++) {
            observe(5_000 + step * 200L, step, Role.LEADER, Role.DOWN);
        }

        assertThat(recording.frames()).hasSize(FrameBuffer.CAPACITY);
        assertThat(captions()).containsExactly("zk2 killed");
    }

    @Test
    void anOldObservationShowsItsAge() {
        observe(0, 1, Role.LEADER);

        assertThat(stage(900, StageView.Mode.LIVE).rows().get(0).age()).isEqualTo(new Age("", false));
        assertThat(stage(7_000, StageView.Mode.CHECKING).rows().get(0).age())
                .isEqualTo(new Age("seen 7 s ago, paused for the check", true));
    }

    @Test
    void aReplicaThatLeavesTheIsrKeepsItsLastOffsetsAndAGroupHasItsLag() {
        recording.observed(new Observation(
                START,
                List.of(
                        new ServerSight(NodeId.kafka(1), Condition.RUNNING, Role.BROKER, Optional.empty()),
                        new ServerSight(NodeId.kafka(2), Condition.RUNNING, Role.BROKER, Optional.empty()))));
        recording.partitionsRead(partition(replica(1, 40, 40), replica(2, 40, 40)), at(0));
        recording.partitionsRead(
                partition(replica(1, 100, 80), new ReplicaSight(2, false, OptionalLong.empty(), OptionalLong.empty())),
                at(1));
        recording.groupsRead(List.of(new GroupOffset("<i>billing", "orders-0", 30)), at(1));

        StageView stage = stage(1, StageView.Mode.LIVE);
        assertThat(stage.topics().orElseThrow().blocks().get(0).bars())
                .containsExactly(
                        new TopicsView.Bar("kafka1", "★ leader", "leading", 80, 100, "end 100 · HW 80"),
                        new TopicsView.Bar(
                                "kafka2", "✕ not in ISR", "lagging outdated", 40, 40, "last seen: end 40 · HW 40"),
                        new TopicsView.Bar("<i>billing", "lag 50", "group", 30, 80, "committed 30"));
        assertThat(captions()).containsExactly("orders-0: the ISR shrank to kafka1");
        assertThat(Templates.render("web/stage.jte", stage))
                .contains("&lt;i&gt;billing")
                .doesNotContain("><i>");
    }

    private static List<PartitionSight> partition(ReplicaSight... replicas) {
        return List.of(new PartitionSight("orders", 0, OptionalInt.of(1), List.of(replicas)));
    }

    private static ReplicaSight replica(int broker, long end, long highWatermark) {
        return new ReplicaSight(broker, true, OptionalLong.of(end), OptionalLong.of(highWatermark));
    }

    @Test
    void znodeNamesAndDataStayTextBesideTheirOwnersAndWatches() {
        observe(0, 1, Role.LEADER);
        SortedMap<String, StoredTree.Entry> znodes = new TreeMap<>(Map.of(
                "/", new StoredTree.Entry("", 0, 0, 0, "container", "digest:<b>:r"),
                "/<img src=x>", new StoredTree.Entry("<script>\n\u001b", 10, 2, 0x77)));
        recording.treeRead(ZnodeTree.of("", znodes), START, ZnodeTree.changes(Map.of(), znodes.tailMap("/<")));
        recording.watchesRead(WatchList.of(List.of("/<img src=x>\n\t0x88\n/missing\n\t0x77\n"), 2), START);

        assertThat(Templates.render("web/stage.jte", stage(0, StageView.Mode.LIVE)))
                .contains("/&lt;img src=x&gt; created", "&lt;script&gt;↵\uFFFD", "owner 0x77 (you)", "watched by 0x88")
                .contains(">container<", "ACL digest:&lt;b&gt;:r", "/missing is not in this tree", "2 child watches")
                .doesNotContain("<img", "<script");
    }

    @Test
    void aLargeTreeIsCutAndSaysHowManyChildrenAreMissing() {
        StoredTree.Entry empty = new StoredTree.Entry("", 0, 0, 0);
        SortedMap<String, StoredTree.Entry> znodes = new TreeMap<>(Map.of("/", empty));
        for (int parent = 0; parent < 100; parent++) {
            znodes.put("/" + parent, empty);
            for (int child = 0; child < 100; child++) {
                znodes.put("/" + parent + "/" + child, empty);
            }
        }

        List<ZnodeTree.Row> rows = ZnodeTree.of("", znodes).rows();
        assertThat(rows).hasSize(ZnodeTree.MAX_ROWS);
        assertThat(rows.get(0).hiddenChildren()).isEqualTo(95);
        assertThat(rows.get(1).hiddenChildren()).isEqualTo(100 - ZnodeTree.MAX_CHILDREN);
    }

    @Test
    void aFailedClaimLinksToTheFrameOfItsEvidence() {
        observe(0, 1, Role.LEADER, Role.FOLLOWER);
        done(100, 2, "killed");
        done(900, 2, "started");
        Check check = Check.check("stays-up", "zk2 stays up", history -> Verdict.pass(""));
        History history = new History(new Given(0, Map.of()), List.of(new Event.Noted(at(500), "down", "zk2")));
        Report report = new Report(
                new LabId("zookeeper", "tree"),
                0,
                List.of(
                        new Report.Judged(check, new Verdict.Fail("up", "down", "/cluster", List.of(0))),
                        new Report.Judged(check, Verdict.fail("up", "down", "/cluster"))),
                history);

        assertThat(CheckView.of(
                                new ComparedReport(report, Page.empty(), List.of()),
                                recording.frames(),
                                Optional.of(at(1_000)),
                                Optional.empty(),
                                QuestionNames.NONE)
                        .claims())
                .extracting(CheckView.Claim::frame)
                .containsExactly(OptionalLong.of(2), OptionalLong.of(3));
        assertThat(CheckView.of(
                                new ComparedReport(report, Page.empty(), List.of()),
                                List.of(),
                                Optional.empty(),
                                Optional.empty(),
                                QuestionNames.NONE)
                        .claims())
                .allMatch(claim -> claim.frame().isEmpty());
    }

    @Test
    void theFirstLessonsShowNoEpochOrZxid() {
        recording.hideZxids();
        observe(0, 7, Role.LEADER, Role.LOOKING);
        recording.happened(new Event.Voted(at(1), NodeId.zk(2), 1, 1, new Zxid(1, 7), 1));
        recording.treeRead(
                ZnodeTree.of("From the data files", new TreeMap<>(Map.of("/", new StoredTree.Entry("", 0, 0, 0)))),
                START,
                List.of());

        assertThat(Templates.render("web/stage.jte", stage(1, StageView.Mode.LIVE)))
                .contains("zk2 votes for zk1")
                .doesNotContain("epoch", "zxid", "0x1", "data files", "Watches");
    }

    @Test
    void aServerThatIsLeftAloneIsNotSaidToHoldAnElection() {
        observe(0, 7, Role.LOOKING, Role.DOWN, Role.DOWN);

        assertThat(row().summary()).isEqualTo("No majority, so no leader · 1 of 3 running");
    }

    @Test
    void everyWriteToAZnodeIsCounted() {
        observe(0, 7, Role.LEADER);
        change(100, 0, 2);
        change(200, 2, 3);
        change(5_000, 3, 5);
        assertThat(Templates.render("web/stage.jte", stage(6_000, StageView.Mode.LIVE)))
                .containsOnlyOnce("/price changed")
                .contains("/price changed (5 times)");
    }

    private void change(long millis, int fromVersion, int toVersion) {
        recording.treeRead(
                ZnodeTree.unavailable(""),
                at(millis),
                ZnodeTree.changes(
                        Map.of("/price", new StoredTree.Entry("", 0, fromVersion, 0)),
                        Map.of("/price", new StoredTree.Entry("", 0, toVersion, 0))));
    }

    @Test
    void aVoteThatIsReadLateDoesNotComeBeforeTheStartOfItsElection() {
        observe(0, 7, Role.FOLLOWER, Role.DOWN);
        observe(200, 7, Role.LOOKING, Role.DOWN);
        recording.happened(new Event.Voted(at(150), NodeId.zk(1), 1, 1, new Zxid(1, 7), 1));
        assertThat(captions()).singleElement().asString().startsWith("zk1 votes");
    }

    @Test
    void aStandaloneServerStartsWithoutAnElection() {
        observe(0, 7, Role.DOWN);
        observe(200, 7, Role.LOOKING);
        assertThat(captions()).isEmpty();
        assertThat(row().summary()).startsWith("Standalone");
    }
}
