package quorumbook.labs.zookeeper.sizelimit;

import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.ZooKeeperFaults;

/** Teaches ZooKeeper's packet limit of about 1 MB. The learner stores a larger document as chunks and a manifest. */
public final class SizeLimit extends Exercise {
    /** The cases share JVMs, which have 128 MB in the sandbox. */
    private static final int PARALLELISM = 4;

    private static final Question<String> TOO_LARGE = new Question<>(
            "too-large",
            "What does the client see when a write is too large: truncated, size-error or connection-loss?",
            AnswerType.oneOf("truncated", "size-error", PacketLimit.CONNECTION_LOSS));
    private static final Question<Long> LARGEST_VALUE = new Question<>(
            "largest-value", "How many bytes can setData write to the lesson's znode at most?", AnswerType.number());

    private static final Claim ERROR_PREDICTED = Claim.of(
            "error-was-predicted", "you predicted what a client sees beyond the limit", SizeLimit::errorWasPredicted);
    private static final Claim LARGEST_PREDICTED =
            Claim.of("largest-value-was-predicted", "you predicted the largest value", SizeLimit::largestWasPredicted);
    static final Claim LOADED = Claim.of("document-is-loaded", "another client loads the document that was stored")
            .calling("void store(String path, byte[] document) and byte[] load(String path)");
    private static final Claim WHOLE_DURING_STORE = Claim.of(
                    "load-works-during-a-store", "load returns a whole document while store is half done")
            .after(LOADED);
    private static final Claim WHOLE_IF_REPLACED = Claim.of(
                    "load-survives-a-replacement", "load returns a whole document although it is replaced meanwhile")
            .after(WHOLE_DURING_STORE);
    static final Claim CLEANS_UP =
            Claim.of("old-chunks-are-deleted", "old documents do not pile up").after(LOADED);

    public SizeLimit() {
        super(withHeadlines(named("zookeeper/size-limit"))
                .revision(2)
                // A server keeps its last 500 writes in memory, so it needs the larger heap that atFullSpeed() gives
                // it.
                .on(Ensemble.standalone().with(ServerSettings.DEFAULT.atFullSpeed()))
                .given(draw -> draw.word("blob", "/blob-").word("doc", "/doc-"))
                .asks(TOO_LARGE, LARGEST_VALUE)
                .znode("$blob", "")
                .znode("$doc", "")
                .program(
                        2, ERROR_PREDICTED, LARGEST_PREDICTED, LOADED, WHOLE_DURING_STORE, WHOLE_IF_REPLACED, CLEANS_UP)
                .script(trial -> {
                    PacketLimit.measure(trial, trial.given("blob"));
                    trial.closeAtEnd(() -> ServerMemory.free(trial));
                })
                .independentSearches(
                        LOADED.holdsWhen(
                                "documents are stored and loaded in turn", DocumentScenarios::storeAndLoadInTurn),
                        WHOLE_DURING_STORE.holdsWhen("store is paused after a write", DocumentScenarios::storePaused),
                        WHOLE_IF_REPLACED
                                .holdsWhen("the document is replaced during a load", DocumentScenarios::replacedTwice)
                                .budget(7)
                                .parallelism(PARALLELISM),
                        WHOLE_IF_REPLACED
                                .holdsWhen("load and store overlap", DocumentScenarios::loadOverlapsStore)
                                .parallelism(PARALLELISM),
                        WHOLE_IF_REPLACED
                                .holdsWhen("the document is replaced again and again", DocumentScenarios::replacedOften)
                                .budget(3),
                        CLEANS_UP
                                .holdsWhen("five documents were stored", DocumentScenarios::manyStores)
                                .parallelism(1),
                        LOADED.holdsForOrdinaryData("the data is varied", DocumentScenarios::ordinaryDocuments)
                                .parallelism(PARALLELISM))
                .extended(ZooKeeperFaults.searches(
                        DocumentScenarios::storeUnderFaults, DocumentScenarios::loadUnderFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, WHOLE_DURING_STORE)
                .shares(3, LOADED, WHOLE_IF_REPLACED, CLEANS_UP)
                .onlyIf("store writes a document to the tree", DocumentScenarios::oneStore, CLEANS_UP)
                .beforeSearches(trial -> trial.closeAtEnd(() -> ServerMemory.free(trial))));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("at most {1} bytes are left in the tree", "Your code left too much data in the tree.")
                .onFailure("load returns the last one: {0}", "load did not return the document that was stored last.")
                .onFailure(
                        "load returns the old document ({0}) or a new one, whole",
                        "load returned something other than the old document or a new one.")
                .onFailure(
                        "{1}(…) finishes without waiting for the other client",
                        "Your code did not finish while another client was paused.")
                .onFailure(
                        "no request or reply has more than {0} bytes",
                        "A request or reply of your code exceeded the size limit.");
    }

    /**
     * The trial transfers about 800 MB, or twice that if the program sends each chunk with both setData and create. The rest is for the
     * learner's own experiments, which a submission repeats.
     */
    @Override
    public int trafficMegabytes() {
        return 2048;
    }

    private static Verdict errorWasPredicted(Evidence evidence) {
        String seen = evidence.get(PacketLimit.RESULT_BEYOND_LIMIT);
        return TOO_LARGE.answer(evidence).compare(seen, "{0}: the server closed the connection", seen);
    }

    private static Verdict largestWasPredicted(Evidence evidence) {
        long largest = evidence.get(PacketLimit.LARGEST_VALUE_BYTES);
        return LARGEST_VALUE
                .answer(evidence)
                .compare(largest, "{0} bytes were written, and one more was too many", largest);
    }
}
