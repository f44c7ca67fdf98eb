package quorumbook.repl.grading.run;

import quorumbook.labs.cluster.ClusterException;

/** Something was judged, but trouble of ours may have a part in it, so that it counts for nothing; the message is a sentence. */
final class DoubtException extends ClusterException {
    private static final long serialVersionUID = 1L;

    private final transient Examined seen;

    DoubtException(String sentence, Examined seen) {
        super(sentence);
        this.seen = seen;
    }

    /** For the person who is asked to look. */
    Examined seen() {
        return seen;
    }
}
