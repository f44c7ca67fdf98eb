package quorumbook.labs.zookeeper.compareandset;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Patience;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Request;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.Stored;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.program.Reach;

/** First a race of several workers. Then one worker competes with a {@link Rival}, and loses a reply, a write and a read. */
final class IncrementScenario {
    static final int RACERS = 4;
    static final int ROUNDS = 25;
    static final int CALLS_UNDER_FAULTS = 6;

    // How a worker ended before it had made all its calls; empty if none did.
    static final Note<String> RACE_END = Note.text("how a copy in the race ended");
    static final Note<String> LOSS_END = Note.text("how the copy whose connection was lost ended");

    /** Every value that the race's counter was given, from the transaction log. */
    static final Note<List<String>> WRITTEN = Note.words("values of RACE", " ");

    private static final int MAX_WRITES = 10_000;
    private static final int MAX_DIGITS = 20;
    private static final Set<String> REFUSALS = Set.of("BadVersionException", "NoNodeException", "NodeExistsException");

    /** The control comes first, because retries make the workers drift apart. */
    private static final String RACING_CALL = """
        {
            try {
                int seen = Integer.parseInt(new String(zk.getData("{0}", false, null)));
                zk.setData("{0}", Integer.toString(seen + 1).getBytes(), -1);
            } catch (org.apache.zookeeper.KeeperException e) {
            }
            increment("{1}");
        }""";

    private final Trial trial;

    IncrementScenario(Trial trial) {
        this.trial = trial;
    }

    void run() throws Exception {
        for (Counter counter : Counter.values()) {
            trial.note(counter.czxid(), Znodes.recreate(trial.bench(), path(counter), trial.given("start")));
        }
        if (race()) {
            underFaults();
        }
        trial.inspect(trial.given("root"));
    }

    private String path(Counter counter) {
        return counter.path(trial.bench().given(), trial.number());
    }

    private boolean race() throws Exception {
        trial.phase(RACERS + " JVMs increment at once");
        List<Worker> racers = trial.workers("worker", RACERS);
        racers.forEach(racer -> racer.connectTo(new Reach(trial.cluster().connectString(), "")));
        Call call = new Call("increment", Message.of(RACING_CALL, path(Counter.CONTROL), path(Counter.RACE)));
        for (int round = 0; round < ROUNDS; round++) {
            List<Long> operations = new ArrayList<>();
            for (Worker racer : racers) {
                operations.add(begin(racer, call, Counter.RACE));
            }
            for (int each = 0; each < RACERS; each++) {
                if (!finish(racers.get(each), operations.get(each), RACE_END)) {
                    return false;
                }
            }
        }
        trial.note(RACE_END, "");
        trial.closeWorkers();
        Zxid created = Zxid.of(Counter.RACE.czxid().in(trial.bench().history()).orElseThrow());
        trial.note(
                WRITTEN,
                Stored.on(trial.cluster(), NodeId.zk(1)).valuesOf(path(Counter.RACE), created).stream()
                        .limit(MAX_WRITES)
                        .map(write -> write.value()
                                .substring(0, Math.min(write.value().length(), MAX_DIGITS)))
                        .toList());
        return true;
    }

    private void underFaults() throws Exception {
        trial.phase("one JVM loses its connection");
        String path = path(Counter.LOSS);
        Worker worker = trial.worker("worker " + (RACERS + 1));
        ClientLink link = worker.link();
        Rival rival = new Rival(trial, worker, path);
        // The rival adds 2, so that a program that retries with its old value plus 1 overwrites something.
        rival.interfere(Rival.OFTEN, 2, RequestKind.GET_DATA);
        increment(worker);
        RequestKind write = RequestKind.SET_DATA;
        if (trial.during(new Fault.LostReply(link, write, path), () -> increment(worker))) {
            increment(worker);
        } else {
            write = RequestKind.MULTI;
            trial.during(new Fault.LostReply(link, write, path), () -> increment(worker));
        }
        // A program that then finds the counter 1 higher must not take that for its own write.
        rival.interfere(1, 1, write);
        trial.during(new Fault.LostRequest(link, write, path), () -> increment(worker));
        trial.during(new Fault.LostRequest(link, RequestKind.GET_DATA, path), () -> increment(worker));
        increment(worker);
        if (!hasEnded()) {
            trial.note(LOSS_END, "");
        }
    }

    private boolean hasEnded() {
        return Evidence.of(trial.bench().history()).lastTrial().has(LOSS_END);
    }

    private void increment(Worker worker) throws Exception {
        if (!hasEnded()
                && finish(worker, begin(worker, Call.of("increment", path(Counter.LOSS)), Counter.LOSS), LOSS_END)) {
            trial.inspect(path(Counter.LOSS));
        }
    }

    private long begin(Worker worker, Call call, Counter counter) throws NotRunnableException, InterruptedException {
        long operation = trial.bench()
                .journal()
                .invoke(
                        worker.name(),
                        new Request(Request.What.SET, path(counter), Optional.empty(), Optional.empty(), Map.of()));
        worker.start(call);
        return operation;
    }

    /** Records the outcome of the call. Returns false if the worker hangs, has exited, or threw an Error. */
    private boolean finish(Worker worker, long operation, Note<String> ending)
            throws KeeperException, InterruptedException {
        Patience patience = trial.bench().patience();
        Optional<Program.End> end = worker.awaitEnd(patience, Worker.CALL_TIMEOUT);
        if (end.isEmpty()) {
            // This throws if it is the server that hangs.
            trial.bench().zooKeeper().exists("/", false);
            trial.note(
                    ending,
                    Message.of("did not return within {0} s", Worker.CALL_TIMEOUT.toSeconds()),
                    Optional.of(patience.waited()));
            return false;
        }
        String thrown =
                end.get() instanceof Program.End.Threw threw ? threw.exception().split(": ", 2)[0] : "";
        if (worker.hasExited() || thrown.endsWith("Error")) {
            trial.note(ending, end.get().words());
            return false;
        }
        trial.bench().journal().end(operation, thrown.isEmpty() ? Outcome.ok() : outcomeOf(thrown));
        return true;
    }

    static Outcome outcomeOf(String exception) {
        return REFUSALS.contains(exception) ? new Outcome.Failed(exception) : new Outcome.Unknown(exception);
    }
}
