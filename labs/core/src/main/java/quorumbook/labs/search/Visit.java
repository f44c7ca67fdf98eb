package quorumbook.labs.search;

import java.util.List;

/** A point that a run has passed, with everything that could have been injected there. */
public record Visit(Point point, List<Injection> possible, Kind kind) {
    /** For two interleaved calls, the choice of cases depends on which requests only read. */
    public enum Kind {
        PLAIN,
        INTERLEAVED_READ,
        INTERLEAVED_WRITE
    }

    public Visit {
        possible = List.copyOf(possible);
    }
}
