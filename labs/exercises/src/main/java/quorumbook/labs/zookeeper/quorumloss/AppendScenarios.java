package quorumbook.labs.zookeeper.quorumloss;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.program.Reach;
import quorumbook.labs.workload.TreeWalk;

/**
 * The fault search that runs after the real outage of {@link OutageScript}. It simulates longer outages, which a client sees only as more
 * lost requests.
 *
 * @param reader a client that is connected to the leader, as the workers are, so that no read is stale
 */
record AppendScenarios(NodeId leader, ZooKeeper reader) {
    /** How many requests are lost in a row: more than the usual retry limits of 3, 5, 10 and 20 attempts. */
    private static final int LOST_REQUESTS = 22;

    static final String ID = "order-1";

    /** Both of these ids contain {@link #ID}, which exposes a program that looks for its entry by a substring of a name or value. */
    private static final String EARLIER_ID = "order-10";

    private static final String OTHER_ID = "reorder-1";

    /** Connects a new reader to the current leader, which may have changed. A new session sees all earlier writes. */
    static AppendScenarios withCurrentLeader(Trial trial) throws Exception {
        NodeId leader = Ensembles.awaitLeader(trial.cluster());
        return new AppendScenarios(
                leader, trial.client(trial.cluster().client(leader).toString()));
    }

    Search search() {
        return QuorumLoss.WAITS
                .holdsWhen("append is tried with lost connections", this::emptyLog, this::busyLog)
                .independent();
    }

    Search searchWithOrdinaryData() {
        return QuorumLoss.STORED_ONCE
                .holdsForOrdinaryData("the data is varied", this::ordinaryIds)
                .startedEarly()
                .independent();
    }

    /** Each append loses its first write, so the program must tell its own entry from those with similar ids. */
    private void ordinaryIds(Case run) throws Exception {
        OrdinaryData data = run.data().without(Trait.MANY_NAMES);
        String log = createLog(run);
        Worker client = worker(run, "client 1");
        int earlierEntries = data.has("the log has more than ten entries") ? 12 : 0;
        for (int entry = 0; entry < earlierEntries; entry++) {
            client.call(Call.of("append", log, "old" + entry));
            expectOnce(run, log, "old" + entry);
        }
        for (String id : data.names()) {
            AtomicBoolean isFirst = new AtomicBoolean(true);
            run.disturbAlways(
                    client, Disturbance.lostRequest().on(RequestKind.WRITE).where(write -> isFirst.getAndSet(false)));
            client.call(Call.of("append", log, id));
            expectOnce(run, log, id);
        }
    }

    private void emptyLog(Case run) throws Exception {
        String log = createLog(run);
        Worker client = worker(run, "client 1");
        run.disturb(client, Disturbance.lostReply(), Disturbance.lostRequest().repeated(LOST_REQUESTS));
        client.call(Call.of("append", log, ID));
        run.stopDisturbing();
        expectOnce(run, log, ID);
    }

    /** Loses one request or reply. This is for partial credit, when the program has failed in the real outage. */
    void loseOnce(Case run, Disturbance loss) throws Exception {
        String log = createLog(run);
        Worker client = worker(run, "client 1");
        run.disturbAlways(client, loss.on(RequestKind.WRITE).where(request -> !run.wasDisconnected()));
        client.call(Call.of("append", log, ID));
        run.stopDisturbing();
        expectOnce(run, log, ID);
    }

    private void busyLog(Case run) throws Exception {
        String log = createLog(run);
        Worker client = worker(run, "client 1");
        Worker other = worker(run, "client 2").prepare();
        client.call(Call.of("append", log, EARLIER_ID));
        AtomicBoolean otherStarted = new AtomicBoolean();
        Trial.Action otherAppends = () -> {
            otherStarted.set(true);
            // Client 2 may have to wait for a lock that client 1 holds, so its call need not end here.
            other.start(Call.of("append", log, OTHER_ID)).awaitEnd(run.bench().patience(), Polling.SILENCE);
        };
        run.disturb(
                client,
                Disturbance.disconnection("this reply is lost, and client 2 appends", otherAppends)
                        .where(any -> !otherStarted.get()),
                Disturbance.disconnection("this request is lost, and client 2 appends", otherAppends)
                        .where(any -> !otherStarted.get())
                        .beforeRequest(),
                Disturbance.lostReply().onlyInRecovery());
        client.call(Call.of("append", log, ID));
        run.stopDisturbing();
        expectOnce(run, log, ID);
        expectOnce(run, log, EARLIER_ID);
        if (otherStarted.get()) {
            other.awaitReturn();
            expectOnce(run, log, OTHER_ID);
        }
    }

    /** Tests an append under these faults. An append that throws may have stored its entry, but not twice. */
    void appendUnderFaults(Case run, ZooKeeperFaults faults) throws Exception {
        String log = createLog(run);
        Worker client = worker(run, "client 1");
        faults.expose(client);
        boolean returned =
                Recovery.call(run, client, Call.of("append", log, ID)).isPresent();
        faults.end();
        if (returned || !entries(run, log, ID).isEmpty()) {
            expectOnce(run, log, ID);
        }
        worker(run, "client 2").call(Call.of("append", log, OTHER_ID));
        expectOnce(run, log, OTHER_ID);
    }

    private List<Znode> entries(Case run, String log, String id) throws Exception {
        return new Subtree(TreeWalk.see(reader, log, run.bench().clock()))
                .children().stream().filter(entry -> entry.data().equals(id)).toList();
    }

    String createLog(Case run) throws Exception {
        return reader.create(
                run.unique(run.given("log")), new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    Worker worker(Case run, String name) {
        Worker worker = run.worker(name);
        return worker.connectTo(new Reach(worker.link(leader).endpoint().toString(), ""));
    }

    void expectOnce(Case run, String log, String id) throws Exception {
        List<Znode> entries = entries(run, log, id);
        Claim afterLoss = entries.isEmpty() ? QuorumLoss.WAITS : QuorumLoss.STORED_ONCE;
        run.charge(
                run.wasDisconnected() ? afterLoss : QuorumLoss.WORKS,
                () -> run.expect(
                        entries.size() == 1,
                        "the log has one entry for {0} once append has returned",
                        "it has {1}",
                        id,
                        entries.size()));
        run.detail(
                QuorumLoss.WORKS,
                () -> run.expect(
                        entries.get(0).ephemeralOwner() == 0,
                        "the entry for {0} is persistent",
                        "it is ephemeral",
                        id));
    }
}
