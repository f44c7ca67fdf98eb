package quorumbook.labs.sandbox;

import java.util.Locale;
import quorumbook.labs.text.Texts;

/** A resource of which an untrusted program may use only a limited amount. */
public enum ResourceLimit {
    PROCESSES("started more processes and threads than it may"),
    MEMORY("took more memory than it may"),
    DISK("wrote more to the disk than it may"),
    OUTPUT("printed more than it may"),
    TIME("ran longer than it may"),
    COMPILATION("took longer or more memory to compile than it may"),
    /** By what it sends to the lab's servers, and has them send back. */
    TRAFFIC("exchanged more with the servers than it may");

    private final String words;

    ResourceLimit(String words) {
        this.words = words;
    }

    /** What the program did, to go after its name. */
    public String words() {
        return words;
    }

    /** The limit, followed by what the program did. */
    public String note() {
        return Texts.of("{0} ({1})", this, words);
    }

    /** As it stands in a result: {@code "limit: memory"}. */
    @Override
    public String toString() {
        return Texts.of("limit: {0}", name().toLowerCase(Locale.ROOT));
    }
}
