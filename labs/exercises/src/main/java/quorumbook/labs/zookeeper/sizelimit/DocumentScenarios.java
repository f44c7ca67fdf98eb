package quorumbook.labs.zookeeper.sizelimit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import quorumbook.labs.fault.ClientRequest;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.probe.SessionProbe;

/** The scenarios for the learner's store and load. Most use small documents, because a server keeps large writes in memory. */
final class DocumentScenarios {
    private static final int LARGEST = 3_000_000;

    /** A document of this length needs two chunks or more, and its last chunk is not full with the usual chunk sizes. */
    private static final int LARGE = 1_050_001;

    private static final int SMALL = 20_000;
    private static final long MAX_STORED = 7_000_000;

    /** How often the document is replaced during one load. Each attempt of a load takes two reads or more. */
    private static final int REPLACEMENTS = 22;

    /** Time for deletions that store has not waited for. */
    private static final Duration CLEAN_UP = Duration.ofSeconds(2);

    private DocumentScenarios() {}

    static void inTurn(Case run) throws Exception {
        Documents documents = new Documents(run);
        for (int length : List.of(LARGEST, LARGE, 0, 1)) {
            run.step("the writer stores {0} bytes", () -> documents.store(length), length);
            documents.load();
        }
    }

    /** A load changes nothing, so a single case can run a load after every write of a store. */
    static void storePaused(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(LARGE);
        documents.reader().prepare();
        for (int length : List.of(LARGE, SMALL, LARGE)) {
            run.disturbAlways(
                    documents.writer(),
                    Disturbance.change("writer pauses here, and reader loads", documents::loadDuringPause)
                            .on(RequestKind.WRITE)
                            .where(sampled()));
            documents.store(length);
            run.stopDisturbing();
            documents.load();
        }
    }

    /** Selects only some writes, because a program with small chunks sends many, and a load after each write would take too long. */
    private static Predicate<ClientRequest> sampled() {
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        return request -> {
            int count = counts.merge(request.operation(), 1, Integer::sum);
            return count <= 5 || (count <= 32 && count % 8 == 0);
        };
    }

    /** The second store exposes a program that alternates between two sets of chunk names, or that retains only one old version. */
    static void replacedTwice(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(LARGE);
        loadWith(run, documents, Disturbance.change("reader pauses here, and writer stores twice", () -> {
            long began = System.nanoTime();
            documents.storeDuringPause(SMALL);
            // Each store may take the whole pause, and after two slow stores the paused reader would lose its
            // connection.
            if (System.nanoTime() - began < Documents.PAUSE.toNanos() / 2) {
                documents.storeDuringPause(LARGE);
            }
        }));
    }

    static void replacedOften(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL);
        loadWith(
                run,
                documents,
                Disturbance.change("reader pauses here, and writer stores", () -> documents.storeDuringPause(SMALL))
                        .on(RequestKind.GET_DATA)
                        .repeated(REPLACEMENTS));
    }

    private static void loadWith(Case run, Documents documents, Disturbance replacement) throws Exception {
        run.disturb(documents.reader(), replacement);
        documents.load();
        run.stopDisturbing();
        documents.load();
    }

    static void bothPaused(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(LARGE);
        documents.loadAndStoreAtOnce(SMALL);
    }

    /** If store throws, the old or the new document may be current. Leftover chunks must not become part of the next document. */
    static void storeSurvives(Case run, ZooKeeperFaults faults) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL);
        faults.expose(documents.writer());
        for (int store = 0; store < 2; store++) {
            Recovery.attempt(run, documents.writer(), () -> documents.store(SMALL));
            faults.end();
            documents.loadOldOrNew();
        }
    }

    static void loadSurvives(Case run, ZooKeeperFaults faults) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL);
        faults.expose(documents.reader());
        Recovery.attempt(run, documents.reader(), documents::load);
    }

    /** This scenario measures the size of the whole tree, so no other case may run at the same time. */
    static void manyStores(Case run) throws Exception {
        Documents documents = new Documents(run);
        long before = treeSize(run);
        for (int length : List.of(LARGE, LARGE, LARGE, LARGEST, LARGEST)) {
            documents.store(length);
        }
        run.await(
                CLEAN_UP,
                () -> treeSize(run) - before,
                bytes -> bytes <= MAX_STORED,
                "at most {1} bytes are left in the tree",
                "{0} bytes are left, and the server keeps them all in its memory",
                MAX_STORED);
    }

    static void oneStore(Case run) throws Exception {
        Documents documents = new Documents(run);
        documents.store(SMALL);
        run.expect(
                documents.writer().link().requests(RequestKind.WRITE) > 0,
                "store writes a document to the tree",
                "none of its writes was applied");
    }

    private static long treeSize(Case run) {
        return SessionProbe.metric(run.cluster(), "zk_approximate_data_size");
    }
}
