package quorumbook.labs.zookeeper.oneshotwatches;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.SessionProbe;
import quorumbook.labs.workload.ZooKeeperClient;

/** Writes while the first value is reported, between a read and the next request, in bursts, and during a report. */
final class FollowScenario {
    static final int GAPS = 5;
    static final int BURSTS = 45;

    // Each of these three is the number of watches on the znode once the program has had time to react.
    static final Note<Long> AFTER_START = Note.number("watches-after-start");
    static final Note<Long> AFTER_BURST = Note.number("watches-after-burst");
    static final Note<Long> AFTER_GAP = Note.number("watches-after-gap");
    static final Note<Long> REQUESTS = Note.number("requests");
    static final Note<Long> READS = Note.number("reads");
    static final Note<Long> MISSED_AT_FIRST = Note.number("missed-behind-the-first-read");

    private static final Duration CHANGE = Duration.ofSeconds(10);

    /** A program that waits for watches reacts far sooner, unless the machine is slow. */
    private static final Duration SLOW = Duration.ofMillis(300);

    private final Trial trial;
    private final String path;
    private final ZooKeeperClient writer;
    private final ValueLog values;
    private final Worker worker;
    private final ClientLink link;
    private final List<Duration> reactions = new ArrayList<>();
    private long readsAtWrite;
    private long requestsAtWrite;

    /** The program has a watch, but did not read after the last write. */
    private boolean missedLastWrite;

    /** No write could be placed directly after the program's first read, because it sent another request before it reported. */
    private boolean needsSecondStart;

    private FollowScenario(Trial trial, String path, ZooKeeperClient writer) {
        this.trial = trial;
        this.path = path;
        this.writer = writer;
        this.values = new ValueLog(trial);
        this.worker = trial.worker("follower").onReport(values::accept);
        this.link = worker.link();
    }

    static void run(Trial trial) throws Exception {
        String path = trial.given("price") + "-" + trial.number();
        ZooKeeperClient writer = trial.closeAtEnd(ZooKeeperClient.open(
                "writer", trial.cluster().connectString(), CHANGE, trial.bench().journal()));
        trial.closeAtEnd(() -> writer.delete(path));
        FollowScenario first = new FollowScenario(trial, path, writer);
        first.requireOk(writer.create(path, first.values.next()));
        first.worker.holdAt(first.values::isNewest).start(Call.of("follow", path));
        Polling.Result silence = first.writeAndListen();
        silence.record(trial);
        trial.note(REQUESTS, silence.before());
        trial.note(READS, first.link.requests(RequestKind.GET_DATA));
        first.worker.failure().ifPresent(end -> first.worker.recordEnd());
        first.worker.close();
        if (first.needsSecondStart) {
            new FollowScenario(trial, path, writer).writeAfterFirstRead();
        }
    }

    /** Allows a few requests for each write and a few to begin with. */
    static long maxRequests(long writes) {
        return 4 * writes + 10;
    }

    private void writeAfterFirstRead() throws Exception {
        trial.during(new Fault.ReplyHeld(link, RequestKind.GET_DATA, path), () -> {
            worker.start(Call.of("follow", path));
            Eventually.holds(Worker.CALL_TIMEOUT, () -> link.holdsReply() || isOver());
            write();
        });
        Patience wait = trial.bench().patience();
        if (!wait.holds(CHANGE, values::hasNewest)) {
            trial.note(MISSED_AT_FIRST, 1L, Optional.of(wait.waited()));
        }
    }

    private Polling.Result writeAndListen() throws Exception {
        boolean ok = writeDuringFirstReport();
        // A program that missed that write is told of the next one, which shows what else it does right.
        ok = (ok || missedLastWrite) && burst(1) && ok;
        for (int gap = 0; gap < GAPS && ok; gap++) {
            ok = writeBetweenRequests();
        }
        // A slow poller would be slow at each burst too, so it is looked for first. A busy machine gets a second try.
        for (int tries = 0; tries < 2 && ok && usualReaction().compareTo(SLOW) > 0; tries++) {
            Polling.Result silence = listen();
            if (silence.isPolling()) {
                return silence;
            }
            if (silence.during() == 0) {
                break;
            }
        }
        for (int burst = 1; burst < BURSTS && ok; burst++) {
            ok = burst(1 + trial.random().nextInt(5));
        }
        ok = ok && writeDuringReport();
        needsSecondStart &= ok;
        return listen();
    }

    private Duration usualReaction() {
        return reactions.stream()
                .sorted()
                .skip(reactions.size() / 2)
                .findFirst()
                .orElse(Duration.ZERO);
    }

    private Polling.Result listen() throws InterruptedException {
        return Polling.listen(
                trial,
                link,
                Collections.max(List.of(usualReaction().multipliedBy(2), Polling.SILENCE)),
                this::asksTooMuch);
    }

    private boolean writeDuringFirstReport() throws InterruptedException, IOException {
        Patience wait = trial.bench().patience();
        if (!wait.holds(Worker.CALL_TIMEOUT, this::isDecided) || !values.hasNewest()) {
            worker.release();
            return sample(AFTER_START, wait, Duration.ZERO);
        }
        write();
        needsSecondStart = link.requests() > 1;
        worker.release();
        return sample(needsSecondStart ? AFTER_BURST : AFTER_GAP, trial.bench().patience(), CHANGE);
    }

    private boolean burst(int writes) throws InterruptedException, IOException {
        for (int write = 0; write < writes; write++) {
            write();
        }
        return sample(AFTER_BURST, trial.bench().patience(), CHANGE);
    }

    /** A program that reports the newer value from another thread has not fixed the order, so the trial takes the wrong one. */
    private boolean writeDuringReport() throws InterruptedException, IOException {
        values.deferNewest(true);
        worker.holdAt(values::isNewest);
        write();
        if (trial.bench().patience().holds(CHANGE, () -> worker.isHeld() || isOver()) && worker.isHeld()) {
            write();
            trial.bench().patience().quiet(Idle.MOMENT, () -> link.requests(RequestKind.GET_DATA) > readsAtWrite);
            // Time to get from the read to the call of report.
            trial.bench().patience().quiet(Idle.MOMENT, () -> false);
        }
        values.deferNewest(false);
        worker.release();
        Patience wait = trial.bench().patience();
        wait.holds(CHANGE, () -> isDecided() || values.wasOvertaken());
        values.flush();
        return sample(AFTER_BURST, wait, Duration.ZERO);
    }

    /** One write makes the program read, and a second one comes before it gets the answer. */
    private boolean writeBetweenRequests() throws Exception {
        AtomicBoolean hasRead = new AtomicBoolean();
        boolean held = trial.during(new Fault.ReplyHeld(link, RequestKind.GET_DATA, path), () -> {
            write();
            hasRead.set(Eventually.holds(CHANGE, () -> link.holdsReply() || isOver()));
            write();
        });
        return sample(
                held && hasRead.get() ? AFTER_GAP : AFTER_BURST, trial.bench().patience(), CHANGE);
    }

    private void write() throws InterruptedException, IOException {
        requestsAtWrite = link.requests();
        readsAtWrite = link.requests(RequestKind.GET_DATA);
        requireOk(writer.set(path, values.next()));
    }

    private void requireOk(Outcome outcome) throws IOException {
        if (!(outcome instanceof Outcome.Ok)) {
            throw new IOException("The lab could not write %s: %s. Does the server run?".formatted(path, outcome));
        }
    }

    /** Waits for the newest value and for one watch, records the result, and returns whether the scenario can go on. */
    private boolean sample(Note<Long> when, Patience wait, Duration timeout) throws InterruptedException {
        boolean reported = awaitReaction(wait, timeout) && values.hasNewest();
        int watches = wait.look(
                        reported ? Worker.REACTION_TIMEOUT : Duration.ZERO,
                        () -> SessionProbe.watches(trial.cluster()).on(path),
                        seen -> seen == 1 || isOver())
                .last()
                .orElseThrow(() -> new ClusterException("The server does not list its watches. Does it run?"));
        boolean inTime = (reported && watches == 1) || (isOver() && !worker.failedOnItsConnection());
        // A program that has read again has missed nothing, whatever it reports.
        boolean hasRead = reported || link.requests(RequestKind.GET_DATA) > readsAtWrite;
        missedLastWrite = !hasRead && watches == 1 && !isOver();
        trial.note(
                when.equals(AFTER_GAP) && hasRead && !reported ? AFTER_BURST : when,
                (long) watches,
                inTime ? Optional.empty() : Optional.of(wait.waited()));
        return reported && watches == 1 && !isOver() && !asksTooMuch();
    }

    /** If the report never comes, the reaction time is that of the program's last request. */
    private boolean awaitReaction(Patience wait, Duration timeout) throws InterruptedException {
        long begun = System.nanoTime();
        Map<Long, Long> firstSeen = new HashMap<>();
        boolean decided = wait.holds(timeout, () -> {
            firstSeen.putIfAbsent(link.requests(), System.nanoTime());
            return isDecided();
        });
        long requests = Collections.max(firstSeen.keySet());
        reactions.add(Duration.ofNanos(
                (decided || requests == requestsAtWrite ? System.nanoTime() : firstSeen.getOrDefault(requests, begun))
                        - begun));
        return decided;
    }

    private boolean asksTooMuch() {
        return link.requests() > maxRequests(values.count());
    }

    private boolean isDecided() {
        return values.hasNewest() || isOver();
    }

    private boolean isOver() {
        return worker.failure().isPresent() || values.isFull();
    }
}
