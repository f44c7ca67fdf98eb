package quorumbook.labs.search;

import java.util.List;

/** A point that a run has passed, with everything that could have been injected there. */
public record Visit(Point point, List<Injection> possible) {
    public Visit {
        possible = List.copyOf(possible);
    }
}
