package quorumbook.labs.zookeeper.sizelimit;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Trial;

/** The limit of about 1 MB on a packet, and a larger document that is stored as chunks and a manifest. */
public final class SizeLimit extends Exercise {
    /** Room for the last few documents, even in Base64, but not for all that the trial stores. */
    private static final long MAX_STORED = 7_000_000;

    private static final Question<String> TOO_LARGE = new Question<>(
            "too-large",
            "What does the client see when a write is too large: truncated, size-error or connection-loss?",
            AnswerType.oneOf("truncated", "size-error", PacketLimit.CONNECTION_LOSS));
    private static final Question<Long> LARGEST_VALUE = new Question<>(
            "largest-value", "How many bytes can setData write to the lesson's znode at most?", AnswerType.number());

    public SizeLimit() {
        super(named("zookeeper/size-limit")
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
        new DocumentScenario(trial).run();
    }

    /** The trial uses about a fifth. The rest is for the learner's own experiments, which a submission repeats. */
    @Override
    public int trafficMegabytes() {
        return 1024;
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
                        Checks.callable(
                                "void store(String path, byte[] document) and byte[] load(String path)",
                                SizeLimit::isLoaded)),
                check(
                                duringStore,
                                "load returns a whole document while store is half done",
                                e -> isNeverMixed(e, DocumentScenario.STORE_PAUSED))
                        .after(loaded),
                check(
                                "load-survives-a-replacement",
                                "load returns a whole document although it is replaced meanwhile",
                                e -> isNeverMixed(e, DocumentScenario.LOAD_PAUSED))
                        .after(duringStore),
                check("old-chunks-are-deleted", "old documents do not pile up", SizeLimit::oldChunksAreDeleted)
                        .after(loaded));
    }

    /** The size comes first, since a lost connection without a known cause gives unknown. */
    private static Verdict isLoaded(Evidence evidence) {
        long longest = evidence.lastTrial().get(DocumentScenario.LONGEST_PACKET);
        return longest > PacketLimit.BYTES
                ? evidence.expected("no request or reply has more than {0} bytes", PacketLimit.BYTES)
                        .at(DocumentScenario.LONGEST_PACKET)
                        .actual("one had {0} bytes, which ends the connection each time", longest)
                : Checks.completes(DocumentScenario.FIRST, DocumentScenario.SHORTER)
                        .judge(evidence);
    }

    private static Verdict isNeverMixed(Evidence evidence, String name) {
        Evidence trial = evidence.lastTrial();
        Note<String> blocked = DocumentScenario.BLOCKED.of(name);
        if (trial.has(blocked)) {
            return trial.expected("when {0}, {1}(…) does not wait for the other client", name, trial.get(blocked))
                    .at(blocked)
                    .actual("it had not returned after {0} s", DocumentScenario.PAUSE.toSeconds());
        }
        Evidence phase = evidence.phase(name);
        List<String> stored = phase.events(DocumentScenario.DOCUMENT).stream()
                .map(Event.Noted::value)
                .toList();
        long pauses = phase.get(DocumentScenario.PAUSES);
        require(pauses > 0, "the lab could not pause your program between two requests");
        for (Event.Called load : phase.calls("load")) {
            if (!stored.contains(load.value())) {
                return phase.expected("load returns one of the documents that were stored: {0}", stored)
                        .at(load)
                        .actual("it returned {0}, which nobody stored", load.value());
            }
        }
        return pass("your program was paused {0} times, and each load returned a whole document", pauses);
    }

    private static Verdict oldChunksAreDeleted(Evidence evidence) {
        long bytes = evidence.phase(DocumentScenario.DONE).get(DocumentScenario.BYTES_LEFT);
        return bytes <= MAX_STORED
                ? pass("{0} bytes are left in the tree", bytes)
                : evidence.expected("at most {0} bytes are left in the tree", MAX_STORED)
                        .at(DocumentScenario.BYTES_LEFT)
                        .actual("{0} bytes are left, and the server keeps them all in its memory", bytes);
    }
}
