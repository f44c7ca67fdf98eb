package quorumbook.labs.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Faults;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Waited;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.observe.Watches;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.program.Reach;
import quorumbook.labs.workload.ZooKeeperClient;

/**
 * One copy of the learner's {@code follow} and a writer: a change while the first value is reported, then changes that
 * fall between a read and the next request, then bursts, a change during a report, and silence. Ends early once something is wrong that more
 * changes would not mend.
 */
final class FollowTrial {
    private static final Logger LOG = LoggerFactory.getLogger(FollowTrial.class);
    private static final NodeId SERVER = NodeId.zk(1);
    private static final Duration START = Duration.ofSeconds(20);
    private static final Duration CHANGE = Duration.ofSeconds(10);
    private static final Duration WATCH = Duration.ofSeconds(8);
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration SESSION = Duration.ofSeconds(10);

    private static final int MOST_WRITES = 5;

    private final Bench bench;
    private final String path;
    private final Random random;
    private final ClientLink link;
    private final ZooKeeperClient writer;
    private final FollowSink sink;
    private final FollowSilence silence;
    /** How often the program had read when the value changed last. */
    private long read;
    /** Whether the program watches, and yet has not heard of the last change. */
    private boolean missed;
    /** Whether all went well, though no change fell behind its very first read: it asked on before it reported anything. */
    private boolean askedOn;

    private FollowTrial(
            Bench bench, String path, Random random, ClientLink link, ZooKeeperClient writer, FollowSink sink) {
        this.bench = bench;
        this.path = path;
        this.random = random;
        this.link = link;
        this.writer = writer;
        this.sink = sink;
        this.silence = new FollowSilence(bench, link);
    }

    static void run(Bench bench) throws Exception {
        int number = Followed.trials(bench.history()) + 1;
        // A znode of its own: what the learner tries at the prompt, or tried before, has no part in the trial.
        String path = bench.given().value("price") + "-" + number;
        note(bench, History.TRIAL, path);
        FollowSink sink = new FollowSink(bench.journal());
        try (ClientLinks links = ClientLinks.to(bench.cluster());
                ZooKeeperClient writer = ZooKeeperClient.open(
                        Followed.WRITER, bench.cluster().connectString(), SESSION, bench.journal())) {
            Random random = new Random(bench.given().seed() + number);
            FollowTrial trial = new FollowTrial(bench, path, random, links.to(SERVER), writer, sink);
            trial.begin();
            try {
                trial.tell(links);
                if (trial.askedOn) {
                    beginAgain(bench, path, random, writer);
                }
            } finally {
                writer.delete(path);
            }
        }
    }

    private void tell(ClientLinks links) throws Exception {
        try (Program program = start(links)) {
            count(changes(program));
            ending(program).ifPresent(end -> note(bench, Followed.ENDED, end.words()));
        } catch (NotRunnableException e) {
            note(bench, Followed.NOT_RUNNABLE, String.valueOf(e.getMessage()));
        }
    }

    private Program start(ClientLinks links) throws NotRunnableException, InterruptedException {
        Reach reach = new Reach(links.connectString(), "");
        return bench.programs().start("follower", reach, "follow(\"" + path + "\")", sink);
    }

    /** Another copy, for which the value changes between its very first read and its next request. */
    private static void beginAgain(Bench bench, String path, Random random, ZooKeeperClient writer) throws Exception {
        FollowSink sink = new FollowSink(bench.journal());
        sink.goOn();
        List<Program> copies = new ArrayList<>();
        try (ClientLinks links = ClientLinks.to(bench.cluster())) {
            ClientLink link = links.to(SERVER);
            FollowTrial trial = new FollowTrial(bench, path, random, link, writer, sink);
            Fault held = new Fault.ReplyHeld(link, RequestKind.GET_DATA, path);
            // Held before the copy begins: it reads as soon as it runs.
            Faults.during(held, bench.cluster(), bench.journal(), () -> {
                copies.add(trial.start(links));
                Eventually.holds(START, () -> link.holdsReply() || trial.isOver(copies.get(0)));
                trial.write();
                return true;
            });
            Patience wait = bench.patience();
            if (!wait.holds(CHANGE, sink::hasNewest)) {
                trial.note(Followed.MISSED_AT_FIRST, 1, Optional.of(wait.waited()));
            }
        } finally {
            copies.forEach(Program::close);
        }
    }

    private static void note(Bench bench, String name, String value) {
        bench.journal().note(at -> new Event.Noted(at, name, value));
    }

    private void begin() throws InterruptedException, IOException {
        demand(writer.create(path, price()), "create " + path);
    }

    /** Returns what was heard when nothing changed any more. */
    private FollowSilence.Heard changes(Program program) throws Exception {
        boolean well = start(program);
        // Who has missed that change hears of the next one, which shows what else is right.
        well = (well || missed) && burst(program, 1) && well;
        for (int gap = 0; gap < Followed.GAPS && well; gap++) {
            well = gap(program);
        }
        if (well && silence.isDue()) {
            // Who polls slowly would be as slow to see each burst. Who is slow for another reason is silent now.
            FollowSilence.Heard heard = silence.listen(this::asksTooMuch);
            if (heard.broken() > 0 && !heard.isPolling()) {
                // The machine was too busy to tell. That passes, and who polls goes on.
                heard = silence.listen(this::asksTooMuch);
            }
            if (heard.isPolling()) {
                return heard;
            }
        }
        for (int burst = 1; burst < Followed.BURSTS && well; burst++) {
            well = burst(program, 1 + random.nextInt(MOST_WRITES));
        }
        well = well && overtake(program);
        askedOn &= well;
        return silence.listen(this::asksTooMuch);
    }

    /**
     * Changes the first value while it is reported. Who reports what it has read before it asks for anything else has a
     * change between its very first read and its next request then.
     */
    private boolean start(Program program) throws InterruptedException, IOException {
        Patience wait = bench.patience();
        String when = Followed.AFTER_START;
        try {
            if (wait.holds(START, () -> isDecided(program)) && sink.hasNewest()) {
                write();
                askedOn = link.requests() > 1;
                when = askedOn ? Followed.AFTER_BURST : Followed.AFTER_GAP;
            }
        } finally {
            sink.goOn();
        }
        return when.equals(Followed.AFTER_START)
                ? look(program, when, wait, Duration.ZERO)
                : look(program, when, bench.patience(), CHANGE);
    }

    private boolean burst(Program program, int writes) throws InterruptedException, IOException {
        for (int write = 0; write < writes; write++) {
            write();
        }
        return look(program, Followed.AFTER_BURST, bench.patience(), CHANGE);
    }

    /**
     * Keeps a report open and writes a newer value meanwhile. A program that reports that one from another thread has not
     * fixed the order of the two, so the trial takes the wrong one.
     */
    private boolean overtake(Program program) throws InterruptedException, IOException {
        sink.holdNext();
        try {
            write();
            if (bench.patience().holds(CHANGE, () -> sink.isHolding() || isOver(program)) && sink.isHolding()) {
                write();
                bench.patience().quiet(AtRest.MOMENT, () -> link.requests(RequestKind.GET_DATA) > read);
                // Time to get from the read to the call.
                bench.patience().quiet(AtRest.MOMENT, () -> false);
            }
        } finally {
            sink.release();
        }
        Patience wait = bench.patience();
        wait.holds(CHANGE, () -> isDecided(program) || sink.wasOvertaken());
        sink.flush();
        return look(program, Followed.AFTER_BURST, wait, Duration.ZERO);
    }

    /** A change that makes the program read, and another one before it can ask for anything else. */
    private boolean gap(Program program) throws Exception {
        boolean hit;
        try {
            Fault held = new Fault.ReplyHeld(link, RequestKind.GET_DATA, path);
            hit = Faults.during(held, bench.cluster(), bench.journal(), () -> {
                write();
                boolean inTime = Eventually.holds(CHANGE, () -> link.holdsReply() || isOver(program));
                write();
                return inTime;
            });
        } catch (ClusterException e) {
            // It has read nothing although there was a change: what it reports will tell.
            LOG.debug("no write fell into a gap", e);
            hit = false;
        }
        return look(program, hit ? Followed.AFTER_GAP : Followed.AFTER_BURST, bench.patience(), CHANGE);
    }

    private void write() throws InterruptedException, IOException {
        silence.ends();
        read = link.requests(RequestKind.GET_DATA);
        demand(writer.set(path, price()), "write to " + path);
    }

    /** Throws no {@link ClusterException}: {@link #gap} takes that for a program that has read nothing. */
    private static void demand(Outcome outcome, String what) throws IOException {
        if (!(outcome instanceof Outcome.Ok)) {
            throw new IOException("The lab could not " + what + ": " + outcome + ". Does the server run?");
        }
    }

    private String price() {
        String price;
        do {
            price = (100 + random.nextInt(900)) + "." + (10 + random.nextInt(90));
        } while (!sink.isNew(price));
        return price;
    }

    /** Waits until the newest value is reported and one watch is set, and notes what has come of it. */
    private boolean look(Program program, String when, Patience wait, Duration patience) throws InterruptedException {
        boolean reported = silence.reacts(wait, patience, () -> isDecided(program)) && sink.hasNewest();
        int watches = wait.look(reported ? WATCH : Duration.ZERO, this::watches, seen -> seen == 1 || isOver(program))
                .last()
                .orElseThrow(() -> new ClusterException("The server does not say who watches what. Does it run?"));
        boolean came = reported && watches == 1 || isOver(program) && !ConnectionErrors.ended(program);
        // Who has read again has missed nothing, whatever it reports.
        boolean heard = reported || link.requests(RequestKind.GET_DATA) > read;
        missed = !heard && watches == 1 && !isOver(program);
        String name = when.equals(Followed.AFTER_GAP) && heard && !reported ? Followed.AFTER_BURST : when;
        note(name, watches, came ? Optional.empty() : Optional.of(wait.waited()));
        return reported && watches == 1 && !isOver(program) && !asksTooMuch();
    }

    private void note(String name, long number, Optional<Waited> inVain) {
        bench.journal().note(at -> new Event.Noted(at, name, Long.toString(number), inVain));
    }

    private int watches() {
        return Watches.of(FourLetterWords.ask("wchp", SERVER, bench.cluster().client(SERVER), ANSWER))
                .on(path);
    }

    private boolean asksTooMuch() {
        return link.requests() > Followed.mostRequests(sink.changes());
    }

    /** Whether there is nothing more to wait for. */
    private boolean isDecided(Program program) {
        return sink.hasNewest() || isOver(program);
    }

    private boolean isOver(Program program) {
        return ending(program).isPresent() || sink.isFull();
    }

    /** A call that returned may have left watches behind that go on; one that threw has not followed to the end. */
    private static Optional<Program.End> ending(Program program) {
        return program.end().filter(end -> !(end instanceof Program.End.Returned));
    }

    /** What was asked until nothing changed any more, and what was asked then. */
    private void count(FollowSilence.Heard heard) {
        note(Followed.IN_SILENCE, heard.broken(), Optional.of(heard.waited()));
        note(bench, Followed.REQUESTS, Long.toString(heard.requests()));
        note(bench, Followed.READS, Long.toString(link.requests(RequestKind.GET_DATA)));
        note(bench, Followed.NOTIFICATIONS, Long.toString(link.notifications()));
    }
}
