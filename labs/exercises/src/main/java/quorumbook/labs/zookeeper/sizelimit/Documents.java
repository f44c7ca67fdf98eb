package quorumbook.labs.zookeeper.sizelimit;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;

/** The writer and the reader of one case. Both workers generate or hash documents in their own code, so a history holds only digests. */
final class Documents {
    /** The timeout for one client's call while the other client is paused. After 6.7 s, the paused client would drop its connection. */
    static final Duration TIMEOUT_DURING_PAUSE = Duration.ofSeconds(5);

    /** The seed of a document that has only zeros. */
    static final int ZEROS = 0;

    private static final String DROP_PADDING = """
            int end = loaded == null ? 0 : loaded.length;
            while (end > 0 && loaded[end - 1] == 0) end--;
            if (loaded != null) loaded = java.util.Arrays.copyOf(loaded, end);""";

    /** Set if {@link SizeLimit#LOADED} has failed, so that a program that pads its last chunk with zeros fails only that claim. */
    private final boolean ignoresPadding;

    private final Case run;
    private final String path;
    private final Worker writer;
    private final Worker reader;
    private final Call load;

    /** The digests of the documents that a load may return now, oldest first. */
    private final List<String> allowedDigests = new CopyOnWriteArrayList<>();

    Documents(Case run) throws Exception {
        this(run, run.freshZnode("doc"));
    }

    Documents(Case run, String path) {
        this.run = run;
        this.ignoresPadding = run.hasFailed(SizeLimit.LOADED);
        this.path = path;
        this.writer = run.worker("writer");
        this.reader = run.worker("reader").describeResults(Documents::describeLoaded);
        this.load = Call.of("load", path).as("""
                ((java.util.concurrent.Callable<String>) () -> {
                    byte[] loaded = {0};%s
                    return loaded == null ? "null" : loaded.length + " " + java.util.HexFormat.of()
                            .formatHex(java.security.MessageDigest.getInstance("SHA-256").digest(loaded), 0, 4);
                }).call()""".formatted(ignoresPadding ? DROP_PADDING : ""));

        // The znodes of a failed case normally stay for inspection, but these are too large, so delete them.
        run.closeAtEnd(() -> Znodes.recreate(run.bench(), path, ""));
    }

    Worker writer() {
        return writer;
    }

    Worker reader() {
        return reader;
    }

    void store(int length) throws Exception {
        call(writer, nextStore(length), Worker.CALL_TIMEOUT);
        allowOnlyNewestDocument();
    }

    /** Stores the same document several times in one call. Equal seeds give equal documents. */
    void store(int length, int seed, int times) throws Exception {
        Call once = storeCall(length, seed);
        call(writer, once.as("{ for (int time = 0; time < %d; time++) {0} }".formatted(times)), Worker.CALL_TIMEOUT);
        allowOnlyNewestDocument();
    }

    void storeDuringPause(int length) throws Exception {
        call(writer, nextStore(length), TIMEOUT_DURING_PAUSE);
    }

    void load() throws Exception {
        expectWhole(call(reader, load, Worker.CALL_TIMEOUT));
        allowOnlyNewestDocument();
    }

    /** Loads after a store whose outcome may be unknown, so both the old and the new document stay allowed. */
    void loadOldOrNew() throws Exception {
        expectWhole(reader.call(load));
    }

    void loadDuringPause() throws Exception {
        expectWhole(call(reader, load, TIMEOUT_DURING_PAUSE));
    }

    void loadAndStoreAtOnce(int length) throws Exception {
        run.interleave(reader, load, writer, nextStore(length));
        expectWhole(reader.awaitReturn());
        writer.awaitReturn();
        allowOnlyNewestDocument();
    }

    /** The result is a length and a digest, unless load returned null. */
    private static String describeLoaded(String result) {
        String[] fields = result.split(" ", 2);
        return fields.length == 2 ? describe(fields[0], fields[1]) : result;
    }

    private static String describe(String length, String digest) {
        return Message.of("{0} bytes with SHA-256 {1}", length, digest);
    }

    private void allowOnlyNewestDocument() {
        allowedDigests.subList(0, allowedDigests.size() - 1).clear();
    }

    private void expectWhole(String loaded) {
        run.expect(
                allowedDigests.contains(loaded),
                allowedDigests.size() == 1
                        ? "load returns the last one: {0}"
                        : "load returns the old document ({0}) or a new one, whole",
                "it returned {1}",
                allowedDigests.get(0),
                loaded);
    }

    /** Runs the call. Stops waiting as soon as a packet is too long, since the program may resend it forever. */
    private String call(Worker worker, Call call, Duration timeout) throws Exception {
        worker.start(call);
        run.await(
                timeout,
                () -> worker.end().isPresent() || worker.link().longestPacket() > PacketLimit.BYTES,
                Boolean::booleanValue,
                "{1}(…) finishes without waiting for the other client",
                "it had not returned after {2} s",
                call.method(),
                timeout.toSeconds());
        int longest = worker.link().longestPacket();
        run.expect(
                longest <= PacketLimit.BYTES,
                "no request or reply has more than {0} bytes",
                "one had {1} bytes, which ends the connection each time",
                PacketLimit.BYTES,
                longest);
        return worker.awaitReturn();
    }

    /** Generates the next random document, adds its digest to the allowed ones, and returns the call that stores it. */
    private Call nextStore(int length) throws NoSuchAlgorithmException {
        int seed = run.random().nextInt();
        if (ignoresPadding && length > 0 && document(length, seed)[length - 1] == 0) {
            return nextStore(length);
        }
        return storeCall(length, seed);
    }

    private static byte[] document(int length, int seed) {
        byte[] document = new byte[length];
        if (seed != ZEROS) {
            new Random(seed).nextBytes(document);
        }
        return document;
    }

    private Call storeCall(int length, int seed) throws NoSuchAlgorithmException {
        byte[] document = document(length, seed);
        allowedDigests.add(describe(
                Integer.toString(length),
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(document), 0, 4)));
        // The numbers are passed as strings, because calls that differ only in their string literals are compiled only
        // once.
        return new Call("store", """
                {
                    byte[] drawn = new byte[Integer.parseInt("%s")];
                    int seed = Integer.parseInt("%s");
                    if (seed != 0) new java.util.Random(seed).nextBytes(drawn);
                    store("%s", drawn);
                }""".formatted(length, seed, path));
    }
}
