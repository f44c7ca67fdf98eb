package quorumbook.labs.zookeeper.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.program.Reach;

/**
 * The scenarios for the learner's {@code readLatest}, which reads from one follower. To make the follower lag, a scenario isolates it until
 * a request waits for the leader, so a program cannot get a newer value by sleeping or by reading again.
 *
 * @param writer a client of the leader
 * @param followerClient a client of the follower, used to prove that the follower lags
 */
record ReadScenarios(NodeId follower, ZooKeeper writer, ZooKeeper followerClient) {
    private static final String MISSING = "null";
    private static final Duration INTERVAL = Duration.ofMillis(50);
    /** A request that is outstanding in this many consecutive polls waits for the leader, because local reads are answered sooner. */
    private static final int POLLS_IN_A_ROW = 4;

    static ReadScenarios prepare(Trial trial) throws Exception {
        Cluster cluster = trial.cluster();
        Ensembles.repair(cluster);
        NodeId leader = Ensembles.awaitLeader(cluster);
        NodeId follower = NodeId.zk(leader.number() == 1 ? 2 : 1);
        return new ReadScenarios(
                follower,
                trial.client(cluster.client(leader).toString()),
                trial.client(cluster.client(follower).toString()));
    }

    void upToDate(Case run) throws Exception {
        String path = run.freshZnode("price") + "/tea";
        Worker reader = reader(run);
        reader.expect(read(path), MISSING);
        run.step("another client creates the znode", () -> {
            create(path, "10");
            followerClient.sync(path);
        });
        run.disturb(reader, Disturbance.change("another client deletes the znode", () -> {
            writer.delete(path, -1);
            followerClient.sync(path);
        }));
        String result = reader.call(read(path));
        run.stopDisturbing();
        run.expect(
                result.equals("10") || (run.wasDisturbed() && result.equals(MISSING)),
                "readLatest(…) returns {0}, or null once the znode is deleted",
                "it returned {1}",
                "10",
                result);
        expectNoWrite(run, reader);
    }

    void plainText(Case run) throws Exception {
        String path = run.freshZnode("price", "10");
        reader(run).expect(read(path), "10");
    }

    void exactText(Case run) throws Exception {
        String path = run.freshZnode("price") + "/tea";
        String text = " 12 € ";
        create(path, text);
        // The quotes make the spaces visible in a message.
        reader(run).expect(Call.of("readLatest", path).as("'\"' + {0} + '\"'"), '"' + text + '"');
    }

    void emptyData(Case run) throws Exception {
        String path = run.freshZnode("price");
        Worker reader = reader(run);
        String result = reader.call(read(path));
        run.expect(
                result.isEmpty(),
                "readLatest(…) returns an empty string for a znode whose data has 0 bytes",
                "it returned {0}",
                result);
        run.step("another client sets the znode's data to null", () -> {
            writer.setData(path, null, -1);
            followerClient.sync(path);
        });
        result = reader.call(read(path));
        run.expect(
                result.isEmpty(),
                "readLatest(…) returns an empty string for a znode whose data is null",
                "it returned {0}",
                result);
    }

    void ordinaryTexts(Case run) throws Exception {
        OrdinaryData data = run.data();
        String path = data.freshZnode("price") + "/" + data.name();
        create(path, "");
        data.raiseVersion(path);
        Worker reader = reader(run);
        for (String text : data.values()) {
            run.step(
                    "another client sets the value {0}",
                    () -> writer.setData(path, text.getBytes(UTF_8), -1), OrdinaryData.quoted(text));
            reader.expectText(Call.of("readLatest", path), text);
        }
    }

    void lagging(Case run) throws Exception {
        String path = run.freshZnode("price") + "/tea";
        create(path, "10");
        Worker reader = reader(run);
        reader.expect(read(path), "10");
        readAfter(
                run,
                reader,
                path,
                () -> run.step(
                        "another client sets the znode to 12", () -> writer.setData(path, "12".getBytes(UTF_8), -1)));
        if (run.hasFailed(Sync.WORKS)) {
            // Sync.WORKS may have failed because the program mishandles a missing znode, so skip the steps that would
            // count that again.
            expectNoWrite(run, reader);
            return;
        }
        readAfter(run, reader, path, () -> run.step("another client deletes the znode", () -> writer.delete(path, -1)));
        readAfter(
                run,
                reader,
                path,
                () -> run.step("another client creates the znode with 15", () -> create(path, "15")));
        // The new znode has the same version as the deleted znode, which exposes a program that relies on the version.
        readAfter(
                run,
                reader,
                path,
                () -> run.step("another client deletes the znode, and creates it with 18", () -> {
                    writer.delete(path, -1);
                    create(path, "18");
                }));
        expectNoWrite(run, reader);
    }

    /** The first call gives the program an old value, which it must not return when a later read fails. */
    void readUnderFaults(Case run, ZooKeeperFaults faults) throws Exception {
        String path = run.freshZnode("price", "10");
        Worker reader = reader(run);
        reader.expect(read(path), "10");
        faults.expose(reader);
        run.step("another client sets the znode to 12", () -> writer.setData(path, "12".getBytes(UTF_8), -1));
        run.charge(Sync.NEVER_STALE, () -> Recovery.attempt(run, reader, () -> reader.expect(read(path), "12")));
    }

    private void readAfter(Case run, Worker reader, String path, Trial.Action write) throws Exception {
        followerClient.sync(path);
        run.step("the reader's server, {0}, begins to lag", () -> run.cluster().isolate(follower), follower);
        try {
            write.run();
            if (value(followerClient, path).equals(value(writer, path))) {
                throw new ClusterException("The isolated follower has received the write, so no read could be stale.");
            }
            reader.start(read(path));
            awaitRequestToLeader(run, reader);
        } finally {
            run.cluster().rejoin(follower);
        }
        String result = reader.awaitReturn();
        String latest = value(writer, path);
        run.expect(
                result.equals(latest),
                "readLatest(…) returns {0}, because that write was confirmed before the call",
                "it returned {1}",
                latest,
                result);
    }

    /** Waits until the call ends or waits for the leader. Polling the server detects every such wait, even for a new session. */
    private void awaitRequestToLeader(Case run, Worker reader) throws Exception {
        AtomicInteger inARow = new AtomicInteger();
        run.await(
                Worker.CALL_TIMEOUT,
                () -> {
                    Eventually.pause(INTERVAL, "the server answers a request that does not need the leader");
                    boolean waits = Ensembles.hasOutstandingRequest(run.cluster(), follower);
                    return inARow.updateAndGet(count -> waits ? count + 1 : 0);
                },
                count -> count >= POLLS_IN_A_ROW || reader.end().isPresent(),
                "readLatest(…) returns, or waits for the leader",
                "it is still running, and none of its requests is waiting");
    }

    private static void expectNoWrite(Case run, Worker reader) throws Exception {
        List<String> writes = run.requests(reader).stream()
                .filter(ReadScenarios::isWrite)
                .map(Event.Requested::operation)
                .distinct()
                .toList();
        run.detail(
                Sync.NO_WRITE,
                () -> run.expect(writes.isEmpty(), "readLatest(…) sends no write", "it sent {0}", writes));
    }

    private static boolean isWrite(Event.Requested request) {
        return request.operation().equals("multi")
                ? request.details().matches("(?s).*\\b(create|delete|setData) .*")
                : List.of("create", "delete", "setData", "setACL").contains(request.operation());
    }

    /** The reader's session is opened after the writes so far, so the follower has applied them by then. */
    private Worker reader(Case run) {
        Worker worker = run.worker("reader");
        return worker.connectTo(new Reach(worker.link(follower).endpoint().toString(), ""));
    }

    private static Call read(String path) {
        return Call.of("readLatest", path).as("java.util.Objects.toString({0})");
    }

    private void create(String path, String data) throws KeeperException, InterruptedException {
        writer.create(path, data.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static String value(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            return new String(client.getData(path, false, null), UTF_8);
        } catch (KeeperException.NoNodeException e) {
            return MISSING;
        }
    }
}
