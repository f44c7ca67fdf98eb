package quorumbook.repl.grading.report;

import java.util.Optional;
import quorumbook.labs.history.History;

/** What a learner's page shows from the receipt of a result. */
public record Stored(Optional<History> history, Optional<String> submission) {
    public static final Stored NOTHING = new Stored(Optional.empty(), Optional.empty());
}
