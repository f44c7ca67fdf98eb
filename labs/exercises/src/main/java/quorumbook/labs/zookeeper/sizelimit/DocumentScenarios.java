package quorumbook.labs.zookeeper.sizelimit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import quorumbook.labs.fault.ClientRequest;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.probe.SessionProbe;

/** The scenarios for the learner's store and load. They use small documents where they can, as a server keeps large writes in memory. */
final class DocumentScenarios {
    private static final int LARGEST_BYTES = 3_000_000;

    /** A document of this length needs two chunks or more, and its last chunk is not full with the usual chunk sizes. */
    private static final int LARGE_BYTES = 1_050_001;

    private static final int SMALL_BYTES = 20_000;
    private static final long MAX_STORED_BYTES = 7_000_000;

    /** How often the document is replaced during one load. Each attempt of a load takes two reads or more. */
    private static final int REPLACEMENTS = 22;

    /** Time for deletions that store has not waited for. */
    private static final Duration CLEAN_UP_TIMEOUT = Duration.ofSeconds(2);

    private DocumentScenarios() {}

    static void storeAndLoadInTurn(Case run) throws Exception {
        Documents documents = new Documents(run);
        for (int length : List.of(LARGEST_BYTES, LARGE_BYTES, 0, 1)) {
            run.step("the writer stores {0} bytes", () -> documents.store(length), length);
            documents.load();
        }
    }

    /** A load changes nothing, so a single case can run a load after every write of a store. */
    static void storePaused(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(LARGE_BYTES);
        documents.reader().prepare();
        for (int length : List.of(LARGE_BYTES, SMALL_BYTES, LARGE_BYTES)) {
            run.disturbAlways(
                    documents.writer(),
                    Disturbance.change("writer pauses here, and reader loads", documents::loadDuringPause)
                            .on(RequestKind.WRITE)
                            .where(sampleOfWrites()));
            documents.store(length);
            run.stopDisturbing();
            documents.load();
        }
    }

    /** Selects only some writes, because a program with small chunks sends many, and a load after each write would take too long. */
    private static Predicate<ClientRequest> sampleOfWrites() {
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        return request -> {
            int count = counts.merge(request.operation(), 1, Integer::sum);
            return count <= 5 || (count <= 32 && count % 8 == 0);
        };
    }

    /** The second store exposes a program that alternates between two sets of chunk names, or that retains only one old version. */
    static void replacedTwice(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(LARGE_BYTES);
        loadWith(run, documents, Disturbance.change("reader pauses here, and writer stores twice", () -> {
            long began = System.nanoTime();
            documents.storeDuringPause(SMALL_BYTES);
            // Each store may take the whole pause, and after two slow stores the paused reader would lose its
            // connection.
            if (System.nanoTime() - began < Documents.TIMEOUT_DURING_PAUSE.toNanos() / 2) {
                documents.storeDuringPause(LARGE_BYTES);
            }
        }));
    }

    static void replacedOften(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL_BYTES);
        loadWith(
                run,
                documents,
                Disturbance.change(
                                "reader pauses here, and writer stores", () -> documents.storeDuringPause(SMALL_BYTES))
                        .on(RequestKind.GET_DATA)
                        .repeated(REPLACEMENTS));
    }

    private static void loadWith(Case run, Documents documents, Disturbance replacement) throws Exception {
        run.disturb(documents.reader(), replacement);
        documents.load();
        run.stopDisturbing();
        documents.load();
    }

    static void loadOverlapsStore(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(LARGE_BYTES);
        documents.loadAndStoreAtOnce(SMALL_BYTES);
    }

    /** If store throws, the old or the new document may be current. Leftover chunks must not become part of the next document. */
    static void storeUnderFaults(Case run, ZooKeeperFaults faults) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL_BYTES);
        faults.expose(documents.writer());
        for (int store = 0; store < 2; store++) {
            Recovery.attempt(run, documents.writer(), () -> documents.store(SMALL_BYTES));
            faults.end();
            documents.loadOldOrNew();
        }
    }

    static void loadUnderFaults(Case run, ZooKeeperFaults faults) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL_BYTES);
        faults.expose(documents.reader());
        Recovery.attempt(run, documents.reader(), documents::load);
    }

    /** This scenario measures the size of the whole tree, so no other case may run at the same time. */
    static void manyStores(Case run) throws Exception {
        Documents documents = new Documents(run);
        long before = treeSize(run);
        for (int length : List.of(LARGE_BYTES, LARGE_BYTES, LARGE_BYTES, LARGEST_BYTES, LARGEST_BYTES)) {
            documents.store(length);
        }
        awaitCleanUp(run, () -> treeSize(run) - before);
    }

    private static void awaitCleanUp(Case run, Callable<Long> storedBytes) throws Exception {
        run.await(
                CLEAN_UP_TIMEOUT,
                storedBytes,
                bytes -> bytes <= MAX_STORED_BYTES,
                "at most {1} bytes are left in the tree",
                "{0} bytes are left, and the server keeps them all in its memory",
                MAX_STORED_BYTES);
    }

    static void ordinaryDocuments(Case run) throws Exception {
        OrdinaryData data = run.data();
        String path = data.freshZnode("doc");
        Documents documents = new Documents(run, path);
        List<Integer> seeds = new ArrayList<>(List.of(1));
        if (data.has("the same document is stored twice in a row")) {
            seeds.addAll(List.of(2, 2));
        }
        if (data.has("an earlier document is stored again")) {
            seeds.addAll(List.of(3, 4, 3));
        }
        if (data.has("a document has only zeros, so its chunks are equal")) {
            seeds.add(Documents.ZEROS);
        }
        if (data.has("more than 127 documents were stored before")) {
            // Short calls, so that a program that needs many requests for each document is not too slow.
            for (int seed = 10; seed < 23; seed++) {
                documents.store(1, seed, 10);
            }
        }
        for (int seed : seeds) {
            int length = seed == Documents.ZEROS ? LARGEST_BYTES : SMALL_BYTES;
            run.step("the writer stores {0} bytes", () -> documents.store(length, seed, 1), length);
            documents.load();
        }
        List<Integer> lengths = new ArrayList<>();
        if (data.has("a document's length is a power of two")) {
            lengths.add(1 << 20);
        }
        if (data.has("empty documents come between large ones")) {
            lengths.addAll(List.of(LARGEST_BYTES, 0, LARGEST_BYTES, 0, LARGEST_BYTES));
        }
        for (int length : lengths) {
            run.step("the writer stores {0} bytes", () -> documents.store(length), length);
        }
        documents.load();
        run.charge(SizeLimit.CLEANS_UP, () -> awaitCleanUp(run, () -> subtreeSize(run, path)));
    }

    private static long subtreeSize(Case run, String path) throws Exception {
        ZooKeeper client = run.bench().zooKeeper();
        try {
            long bytes = Optional.ofNullable(client.exists(path, false))
                    .map(Stat::getDataLength)
                    .orElse(0);
            for (String child : client.getChildren(path, false)) {
                bytes += subtreeSize(run, path + "/" + child);
            }
            return bytes;
        } catch (KeeperException.NoNodeException deletedMeanwhile) {
            return 0;
        }
    }

    static void oneStore(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL_BYTES);
        run.expect(
                documents.writer().link().requests(RequestKind.WRITE) > 0,
                "store writes a document to the tree",
                "none of its writes was applied");
    }

    private static long treeSize(Case run) {
        return SessionProbe.metric(run.cluster(), "zk_approximate_data_size");
    }
}
