package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/size-limit}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class SizeLimitJudges {
    private static final int MAX_PACKET_BYTES = 0xfffff;
    private static final String FIRST_STORE_PHASE = "a document of 3 MB was stored";
    private static final String SHORTER_DOCUMENT_PHASE = "a shorter document has replaced it";
    private static final String STORE_PAUSED = "store is paused after a write";
    private static final String LOAD_PAUSED = "the document is replaced during a load";
    private static final String DONE = "all documents were stored";
    private static final Note<String> DOCUMENT = Note.text("document");
    private static final Note<Long> PAUSES = Note.number("pauses");
    private static final Note<Long> LONGEST_PACKET = Note.number("longest packet");
    private static final Note<Long> BYTES_LEFT = Note.number("bytes left");

    /** The learner's method that did not return while another client was paused. {@code of(phase)} gives the note for one phase. */
    private static final Note<String> BLOCKED = Note.text("blocked when ");

    private static final long MAX_STORED = 7_000_000;

    private SizeLimitJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "document-is-loaded",
                Checks.callable(
                        "void store(String path, byte[] document) and byte[] load(String path)",
                        SizeLimitJudges::isLoaded),
                "load-works-during-a-store",
                e -> isNeverMixed(e, STORE_PAUSED),
                "load-survives-a-replacement",
                e -> isNeverMixed(e, LOAD_PAUSED),
                "old-chunks-are-deleted",
                SizeLimitJudges::oldChunksAreDeleted);
    }

    /** Checks the packet size first, since a lost connection without a known cause would make the verdict unknown. */
    private static Verdict isLoaded(Evidence evidence) {
        long longest = evidence.lastTrial().get(LONGEST_PACKET);
        return longest > MAX_PACKET_BYTES
                ? evidence.expected("no request or reply has more than {0} bytes", MAX_PACKET_BYTES)
                        .at(LONGEST_PACKET)
                        .actual("one had {0} bytes, which ends the connection each time", longest)
                : Checks.completes(FIRST_STORE_PHASE, SHORTER_DOCUMENT_PHASE).judge(evidence);
    }

    private static Verdict isNeverMixed(Evidence evidence, String phaseName) {
        Evidence trial = evidence.lastTrial();
        Note<String> blocked = BLOCKED.of(phaseName);
        if (trial.has(blocked)) {
            return trial.expected("when {0}, {1}(…) does not wait for the other client", phaseName, trial.get(blocked))
                    .at(blocked)
                    .actual("it had not returned after 5 s");
        }
        Evidence phase = evidence.phase(phaseName);
        List<String> stored =
                phase.events(DOCUMENT).stream().map(Event.Noted::value).toList();
        long pauses = phase.get(PAUSES);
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
        long bytes = evidence.phase(DONE).get(BYTES_LEFT);
        return bytes <= MAX_STORED
                ? pass("{0} bytes are left in the tree", bytes)
                : evidence.expected("at most {0} bytes are left in the tree", MAX_STORED)
                        .at(BYTES_LEFT)
                        .actual("{0} bytes are left, and the server keeps them all in its memory", bytes);
    }
}
