package quorumbook.labs.zookeeper.sizelimit;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.probe.SessionProbe;

/** One worker stores documents and another loads them. The workers make and hash the bytes, so a history has only digests. */
final class DocumentScenario {
    static final String FIRST = "a document of 3 MB was stored";
    static final String SHORTER = "a shorter document has replaced it";
    static final String STORE_PAUSED = "store is paused after a write";
    static final String LOAD_PAUSED = "the document is replaced during a load";
    static final String DONE = "all documents were stored";
    static final Note<String> DOCUMENT = Note.text("document");
    static final Note<Long> PAUSES = Note.number("pauses");
    static final Note<Long> LONGEST_PACKET = Note.number("longest packet");
    static final Note<Long> BYTES_LEFT = Note.number("bytes left");

    /** The method that did not return during a pause; the subject is the phase. */
    static final Note<String> BLOCKED = Note.text("blocked when ");

    /** The time for a call during a pause. After 6.7 s, the paused client would give up its connection. */
    static final Duration PAUSE = Duration.ofSeconds(5);

    /** Needs two chunks or more, and leaves a remainder with the usual chunk sizes. */
    private static final int SHORT = 1_500_001;

    /** After this time without a pause, the worker's own timeout takes over. */
    private static final Duration NEXT_PAUSE = Duration.ofSeconds(4);

    /** A server keeps its last 500 writes and its last 400 replies to getData in memory, whatever their size. */
    private static final int KEPT_BY_THE_SERVER = 500;

    private final Trial trial;
    private final String path;
    private final Worker writer;
    private final Worker reader;
    private final Call load;
    private String newest = "";

    DocumentScenario(Trial trial) throws Exception {
        this.trial = trial;
        this.path = trial.freshZnode("doc");
        this.writer = trial.worker("writer");
        this.reader = trial.worker("reader");
        this.load = Call.of("load", path).as("""
                ((java.util.concurrent.Callable<String>) () -> {
                    byte[] loaded = {0};
                    return loaded == null ? "null" : loaded.length + " bytes with SHA-256 " + java.util.HexFormat.of()
                            .formatHex(java.security.MessageDigest.getInstance("SHA-256").digest(loaded), 0, 4);
                }).call()""");
    }

    void run() throws Exception {
        trial.closeAtEnd(this::freeServerMemory);
        try {
            phases();
        } finally {
            trial.note(LONGEST_PACKET, longestPacket());
        }
    }

    private void phases() throws Exception {
        long before = treeSize();

        trial.phase(FIRST);
        callWithPauses(writer, store(3_000_000), RequestKind.WRITE, write -> false, () -> {});
        reader.expect(load, newest);

        trial.phase(SHORTER);
        writer.call(store(SHORT));
        reader.expect(load, newest);

        trial.phase(STORE_PAUSED);
        trial.note(DOCUMENT, newest);
        // Small chunks mean many writes, and a load after each would take too long.
        IntPredicate sample = write -> write <= 8 || (write <= 64 && write % 8 == 0);
        Trial.Action oneLoad = () -> callDuringPause(reader, load, STORE_PAUSED);
        trial.note(PAUSES, callWithPauses(writer, store(SHORT), RequestKind.WRITE, sample, oneLoad));
        reader.expect(load, newest);

        trial.phase(LOAD_PAUSED);
        trial.note(DOCUMENT, newest);
        Trial.Action oneStore = () -> callDuringPause(writer, store(SHORT), LOAD_PAUSED);
        trial.note(PAUSES, callWithPauses(reader, load, RequestKind.READ, read -> read <= 3, oneStore));
        reader.expect(load, newest);

        trial.phase(DONE);
        trial.note(BYTES_LEFT, treeSize() - before);
    }

    /** Draws the next document, records its digest, and returns the call that stores it. */
    private Call store(int length) throws NoSuchAlgorithmException {
        int seed = trial.random().nextInt();
        byte[] document = new byte[length];
        new Random(seed).nextBytes(document);
        newest = length + " bytes with SHA-256 "
                + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(document), 0, 4);
        trial.note(DOCUMENT, newest);
        return new Call(
                "store",
                "{ byte[] drawn = new byte[" + length + "]; new java.util.Random(" + seed + ").nextBytes(drawn); "
                        + "store(\"" + path + "\", drawn); }");
    }

    /**
     * Makes the call, and holds the replies to the chosen requests, counted from 1, while the action runs on the trial's thread.
     * Returns the number of pauses. Ends the trial at a packet that is too long, since the program may repeat it for ever.
     */
    private long callWithPauses(Worker worker, Call call, RequestKind kind, IntPredicate chosen, Trial.Action action)
            throws Exception {
        AtomicInteger requests = new AtomicInteger();
        AtomicInteger resumed = new AtomicInteger();
        AtomicInteger paused = new AtomicInteger();
        worker.beforeReply(kind, "", () -> {
            if (chosen.test(requests.incrementAndGet())) {
                int pause = paused.incrementAndGet();
                Eventually.holds(Worker.CALL_TIMEOUT, () -> resumed.get() >= pause);
            }
        });
        long pauses = 0;
        try {
            worker.start(call);
            while (true) {
                Eventually.holds(
                        NEXT_PAUSE,
                        () -> paused.get() > resumed.get()
                                || worker.end().isPresent()
                                || longestPacket() > PacketLimit.BYTES);
                trial.continueIf(longestPacket() <= PacketLimit.BYTES);
                if (paused.get() == resumed.get()) {
                    break;
                }
                action.run();
                pauses = resumed.incrementAndGet();
            }
        } finally {
            resumed.set(Integer.MAX_VALUE);
        }
        worker.awaitReturn();
        return pauses;
    }

    private void callDuringPause(Worker worker, Call call, String phase) throws Exception {
        worker.start(call);
        Patience patience = trial.bench().patience();
        boolean ended = worker.awaitEnd(patience, PAUSE).isPresent();
        if (!ended) {
            trial.note(BLOCKED.of(phase), call.method(), Optional.of(patience.waited()));
        }
        trial.continueIf(ended);
        worker.awaitReturn();
    }

    private long longestPacket() {
        return Math.max(writer.link().longestPacket(), reader.link().longestPacket());
    }

    private long treeSize() {
        return SessionProbe.metric(trial.cluster(), "zk_approximate_data_size");
    }

    /** Deletes the document, and pushes the chunks out of the server's caches with small writes and reads. */
    private void freeServerMemory() throws InterruptedException {
        ZooKeeper client = trial.bench().zooKeeper();
        try {
            Znodes.recreate(trial.bench(), path, "");
            for (int number = 0; number < KEPT_BY_THE_SERVER; number++) {
                String child = path + "/" + number;
                client.create(
                        child,
                        new byte[0],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, asked, context, name) -> {},
                        null);
                client.getData(child, false, (code, asked, context, data, stat) -> {}, null);
            }
            ZKUtil.deleteRecursive(client, path, KEPT_BY_THE_SERVER);
        } catch (KeeperException e) {
            // The verdict does not depend on this, and /reset removes what is left.
        }
    }
}
