package quorumbook.labs.zookeeper.scheduler;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.probe.SessionProbe;
import quorumbook.labs.text.WorkerNames;

/** The scheduler's masters in one case. Each is a {@link Worker} that runs the learner's program. {@link Jobs} simulates task workers. */
final class Masters {
    private static final Set<String> WRITE_OPERATIONS = Set.of("create", "delete", "setData", "multi");

    /** A master that believes that it is the active master writes within this time. */
    private static final Duration TIME_TO_WRITE = Idle.MOMENT.multipliedBy(2);

    private final Case run;
    private final Jobs jobs;
    private final List<Worker> running = new CopyOnWriteArrayList<>();
    private int createdCount;

    record ElectionZnode(String path, long czxid, long session) {
        boolean belongsTo(Worker master) {
            return master.link().handshakes().stream().anyMatch(each -> each.granted() == session);
        }
    }

    Masters(Case run, Jobs jobs) {
        this.run = run;
        this.jobs = jobs;
    }

    /** Creates another master, without starting it. */
    Worker add() throws Exception {
        String name = nextName();
        createdCount++;
        return run.worker(name).prepare();
    }

    String nextName() {
        return WorkerNames.translatable("master " + (createdCount + 1));
    }

    Worker launch(Worker master) throws Exception {
        running.add(master);
        return master.start(Stages.runMaster(jobs.root()));
    }

    List<Worker> running() {
        return List.copyOf(running);
    }

    /** Starts the master, and waits for a watch or a few requests, so that its start-up does not count against the next timeout. */
    Worker start(Worker master) throws Exception {
        launch(master);
        run.bench()
                .patience()
                .holds(
                        Worker.REACTION_TIMEOUT,
                        () -> run.requests(master).stream().anyMatch(Event.Requested::watch)
                                || run.requests(master).size() > 3
                                || !isRunning(master)
                                || hasFailure());
        return master;
    }

    /** Ignores an exception of this master until {@link #expectToRun} is called, so that it can count against a different claim. */
    void ignoreFailure(Worker master) {
        running.remove(master);
    }

    void expectToRun(Worker master) throws InterruptedException {
        running.add(master);
        expectNoFailure();
    }

    boolean isRunning(Worker master) {
        return running.contains(master);
    }

    /** Kills the master. Its session stays alive, so no other master may take over yet. */
    void kill(Worker master) throws Exception {
        if (running.remove(master)) {
            run.step("{0} is killed, and its session has not ended yet", master::kill, master.name());
        }
    }

    void crash(Worker master) throws Exception {
        running.remove(master);
        master.crash();
    }

    boolean hasFailure() {
        return running.stream().anyMatch(this::hasFailed);
    }

    void expectNoFailure() throws InterruptedException {
        for (Worker master : running) {
            if (hasFailed(master)) {
                master.awaitReturn();
            }
        }
    }

    /** Reads the failure first, because a disturbance may kill the master between the two calls, and a kill must not count. */
    private boolean hasFailed(Worker master) {
        return master.failure().isPresent() && isRunning(master);
    }

    /** The ephemeral children of {@code election}, oldest first. */
    List<ElectionZnode> election() throws KeeperException, InterruptedException {
        List<ElectionZnode> all = new ArrayList<>();
        jobs.read(jobs.children(Jobs.ELECTION).stream()
                        .map(child -> jobs.path(Jobs.ELECTION, child))
                        .toList())
                .forEach((path, znode) -> all.add(new ElectionZnode(
                        path, znode.getStat().getCzxid(), znode.getStat().getEphemeralOwner())));
        all.removeIf(znode -> znode.session() == 0);
        all.sort(Comparator.comparingLong(ElectionZnode::czxid));
        return all;
    }

    List<ElectionZnode> electionZnodes(Worker master) throws KeeperException, InterruptedException {
        return election().stream().filter(znode -> znode.belongsTo(master)).toList();
    }

    void removeFromElection(Worker master) throws KeeperException, InterruptedException {
        for (ElectionZnode znode : electionZnodes(master)) {
            Znodes.delete(run.bench(), znode.path());
        }
    }

    void expectInElection(Worker active) throws KeeperException, InterruptedException {
        run.expect(
                !electionZnodes(active).isEmpty(),
                "the active master owns an ephemeral child of election",
                "{0} assigns tasks and owns none, so no other master can know that it is active",
                active.name());
    }

    /** Whether the server has carried out a write of this master below {@code election}. */
    boolean hasJoined(Worker master) {
        return writtenPaths(master, 0, Integer.MAX_VALUE)
                .anyMatch(path -> path.startsWith(jobs.path(Jobs.ELECTION, "")));
    }

    /** Gives the standby time to write, and fails if it changed anything with a request after the first {@code skipped} requests. */
    void expectNoChange(Worker standby, int skipped, Worker active) throws Exception {
        Waited waited = run.bench()
                .patience()
                .quiet(
                        TIME_TO_WRITE,
                        () -> firstChange(standby, skipped, Integer.MAX_VALUE).isPresent());
        int requests = run.requests(standby).size();
        if (electionZnodes(active).isEmpty()) {
            run.expect(
                    !areAllSessionsAlive(active),
                    "a master deletes only its own znode in election",
                    "that of {0} was deleted",
                    active.name());
            throw new ClusterException(Message.of(
                    "The session of {0} ended before the lab was ready. Is the machine busy?", active.name()));
        }
        expectNoWrite(standby, skipped, requests, active);
        waited.doubt().ifPresent(reason -> {
            throw new ClusterException(reason);
        });
    }

    /** Fails if the standby changed anything outside the election with its requests from index {@code from} up to {@code to}. */
    void expectNoWrite(Worker standby, int from, int to, Worker active) {
        firstChange(standby, from, to)
                .filter(path -> !standby.equals(active))
                .ifPresent(path -> run.expect(
                        false,
                        "only the active master changes anything outside election",
                        "{0} changed {1} while {2} was the elected master",
                        standby.name(),
                        path,
                        active.name()));
    }

    private Optional<String> firstChange(Worker master, int from, int to) {
        return writtenPaths(master, from, to)
                .filter(path -> path.startsWith(jobs.path("")) && !path.startsWith(jobs.path(Jobs.ELECTION)))
                .findFirst();
    }

    boolean hasAssigned(Worker master, int from, int to) {
        return writtenPaths(master, from, to).anyMatch(path -> path.startsWith(jobs.path(Jobs.ASSIGN, "")));
    }

    /** Tests every session of the master, because a master may have several, and any of them may have owned its election znode. */
    private boolean areAllSessionsAlive(Worker master) {
        Set<Long> alive = SessionProbe.alive(run.cluster(), run.bench().clock()).alive();
        return master.link().handshakes().stream().allMatch(each -> alive.contains(each.granted()));
    }

    /** A multi has only reads or only writes. Its recorded path is the path of its first operation that is not a version check. */
    private Stream<String> writtenPaths(Worker master, int from, int to) {
        return run.requests(master).stream()
                .limit(to)
                .skip(from)
                .filter(request -> request.ok()
                        && WRITE_OPERATIONS.contains(request.operation())
                        && !request.details().startsWith("[get"))
                .map(Event.Requested::path);
    }
}
