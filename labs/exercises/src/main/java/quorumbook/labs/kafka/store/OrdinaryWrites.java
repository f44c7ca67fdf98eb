package quorumbook.labs.kafka.store;

import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import quorumbook.labs.kafka.store.StoreWalk.Stage;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.KafkaConfigs;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Worker;

/** One instance writes varied keys and values, and a new instance reads them. Later stages add a repeated call and a snapshot. */
final class OrdinaryWrites {
    /** The JVM caches boxed numbers up to 127. This is also more than a program would remember in a cache of recent ids. */
    private static final int MANY_WRITES = 130;

    private static final int WRITES_PER_CALL = 10;

    /** Neither a string literal nor the result of a call can be that long. */
    private static final Call DOCUMENT = new Call("text", "\"long\".repeat(17_000)");

    private final Case run;
    private final Stage stage;
    private final Store store;

    private OrdinaryWrites(Case run, Stage stage) throws Exception {
        this.run = run;
        this.stage = stage;
        this.store = Store.of(run, 1);
    }

    static Search search(Claim claim, Stage stage) {
        return claim.holdsForOrdinaryData("the data is varied", run -> new OrdinaryWrites(run, stage).play())
                .parallelism(StoreProject.PARALLELISM);
    }

    private void play() throws Exception {
        // The starter's Command uses commas, and the last lesson suggests semicolons for a snapshot.
        OrdinaryData data = run.data().reserving(",;").without(Trait.MANY_NAMES);
        Worker writer = store.instance(1);
        StoreCall early = store.compareAndSet("x", "0", "1");
        store.expect(writer, early, "true");
        if (data.has("the log has more than 127 records")) {
            writeMany(writer);
        }
        if (data.has("one poll returns only a part of the log")) {
            // A fetch reads one segment, and each record now begins a new one.
            KafkaConfigs.set(
                    run.bench(), new ConfigResource(ConfigResource.Type.TOPIC, store.logTopic()), "segment.ms", 1);
        }
        Map<String, String> entries = new LinkedHashMap<>(data.entries());
        if (data.has("a value is the word null")) {
            entries.put("word", "null");
        }
        writeEach(writer, entries);
        boolean hasDocument = data.has("a value has more than 64 KB");
        if (hasDocument) {
            writer.call(Call.of("put", "large", "document", DOCUMENT));
        }
        if (stage == Stage.SNAPSHOTS) {
            store.call(writer, StoreCall.SNAPSHOT);
        }
        Worker reader = store.addInstance();
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            awaitValue(reader, entry.getKey(), entry.getValue());
        }
        if (hasDocument) {
            reader.expect(Call.of("compareAndSet", "shorten", "document", DOCUMENT, "short"), true);
        }
        if (stage == Stage.RETRIES || stage == Stage.SNAPSHOTS) {
            store.expect(reader, early, "true");
        }
    }

    private void writeMany(Worker writer) throws Exception {
        Call put = Call.of("put", new Call("id", "stem + each"), "count", "0");
        for (int first = 0; first < MANY_WRITES; first += WRITES_PER_CALL) {
            writer.call(put.as("{ String stem = \"w%dn\"; for (int each = 0; each < %d; each++) {0}; }"
                    .formatted(first, WRITES_PER_CALL)));
        }
    }

    /** Each value is also expected by a compareAndSet: in vain while its key has no value, and then with success. */
    private void writeEach(Worker writer, Map<String, String> entries) throws Exception {
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            String key = entry.getKey();
            String value = entry.getValue();
            store.expect(writer, store.compareAndSet(key, value, "wrong"), "false");
            store.call(writer, store.put(key, value));
            store.expect(writer, store.compareAndSet(key, value, value), "true");
        }
    }

    /** From the second stage on, get must not return an older value. */
    private void awaitValue(Worker instance, String key, String value) throws Exception {
        Call get = Call.of("get", key);
        if (stage == Stage.REPLICATE) {
            run.bench()
                    .patience()
                    .holds(
                            Worker.REACTION_TIMEOUT,
                            () -> instance.callForQuoted(get).equals(OrdinaryData.quoted(value)));
        }
        instance.expectText(get, value);
    }
}
