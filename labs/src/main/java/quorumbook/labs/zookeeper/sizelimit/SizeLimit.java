package quorumbook.labs.zookeeper.sizelimit;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Trial;

/** The limit of about 1 MB on a packet, and a larger document that is stored as chunks and a manifest. */
public final class SizeLimit extends Exercise {
    static final String SIGNATURES = "void store(String path, byte[] document) and byte[] load(String path)";

    private static final String IN_TURN = "documents are stored and loaded in turn";
    private static final String STORE_PAUSED = "store is paused after a write";
    private static final String LOAD_PAUSED = "the document is replaced during a load";
    private static final String BOTH_PAUSED = "load and store overlap";
    private static final String OFTEN = "the document is replaced again and again";
    private static final String MANY = "five documents were stored";

    /** The cases share JVMs, which have 128 MB in the sandbox. */
    private static final int PARALLELISM = 4;

    private static final Question<String> TOO_LARGE = new Question<>(
            "too-large",
            "What does the client see when a write is too large: truncated, size-error or connection-loss?",
            AnswerType.oneOf("truncated", "size-error", PacketLimit.CONNECTION_LOSS));
    private static final Question<Long> LARGEST_VALUE = new Question<>(
            "largest-value", "How many bytes can setData write to the lesson's znode at most?", AnswerType.number());

    public SizeLimit() {
        super(named("zookeeper/size-limit")
                .revision(2)
                // A server keeps its last 500 writes in memory, which needs the larger heap.
                .on(Ensemble.standalone().with(ServerSettings.DEFAULT.atFullSpeed()))
                .given(draw -> draw.word("blob", "/blob-").word("doc", "/doc-"))
                .asks(TOO_LARGE, LARGEST_VALUE)
                .znode("$blob", "")
                .znode("$doc", "")
                .trial(2, SizeLimit::trial));
    }

    private static void trial(Trial trial) throws Exception {
        PacketLimit.measure(trial, trial.given("blob"));
        trial.closeAtEnd(() -> ServerMemory.free(trial));
        trial.search(
                Search.when(IN_TURN, DocumentScenarios::inTurn),
                Search.when(STORE_PAUSED, DocumentScenarios::storePaused),
                Search.when(LOAD_PAUSED, DocumentScenarios::replacedTwice)
                        .budget(7)
                        .parallelism(PARALLELISM),
                Search.when(BOTH_PAUSED, DocumentScenarios::bothPaused)
                        .budget(16)
                        .parallelism(PARALLELISM),
                Search.when(OFTEN, DocumentScenarios::replacedOften).budget(3),
                Search.when(MANY, DocumentScenarios::manyStores));
    }

    /**
     * The trial uses about 800, or twice that if the program sends each chunk with both setData and create. The rest is for the
     * learner's own experiments, which a submission repeats.
     */
    @Override
    public int trafficMegabytes() {
        return 2048;
    }

    @Override
    public List<Check> checks() {
        String loaded = "document-is-loaded";
        String duringStore = "load-works-during-a-store";
        return List.of(
                check("error-was-predicted", "you predicted what a client sees beyond the limit", e -> {
                    String seen = e.get(PacketLimit.BEYOND);
                    return TOO_LARGE.answer(e).compare(seen, "{0}: the server closed the connection", seen);
                }),
                check("largest-value-was-predicted", "you predicted the largest value", e -> {
                    long largest = e.get(PacketLimit.LARGEST);
                    return LARGEST_VALUE
                            .answer(e)
                            .compare(largest, "{0} bytes were written, and one more was too many", largest);
                }),
                check(
                        loaded,
                        "another client loads the document that was stored",
                        Checks.callable(SIGNATURES, Checks.completes(IN_TURN))),
                check(
                                duringStore,
                                "load returns a whole document while store is half done",
                                Checks.completes(STORE_PAUSED))
                        .after(loaded),
                check(
                                "load-survives-a-replacement",
                                "load returns a whole document although it is replaced meanwhile",
                                Checks.completes(LOAD_PAUSED, BOTH_PAUSED, OFTEN))
                        .after(duringStore),
                check("old-chunks-are-deleted", "old documents do not pile up", Checks.completes(MANY))
                        .after(loaded));
    }
}
