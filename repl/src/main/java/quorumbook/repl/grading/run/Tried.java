package quorumbook.repl.grading.run;

import java.util.Optional;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Outcome;

/**
 * What came of a try at a paper.
 *
 * @param seen what there was to judge; there may be some although trouble of ours left the result unknown
 * @param withoutServers why there were no servers to begin on, if there were none: a sentence
 * @param other the try that does not count, if there were two
 */
public record Tried(
        AttemptResult result, Optional<Examined> seen, Optional<String> withoutServers, Optional<Tried> other) {

    /** What made one check unknown may have made another one fail. */
    boolean isWhole() {
        return result.verdict() != Outcome.UNKNOWN
                && result.checks().stream().noneMatch(check -> check.verdict() == Outcome.UNKNOWN);
    }

    /**
     * The one of both that counts: a second try in which nobody could tell anything takes nothing back, unless that is trouble
     * of ours. Then the next run tries again.
     */
    Tried after(Tried first) {
        boolean knowsLess = result.verdict() == Outcome.UNKNOWN
                && result.blame() != Blame.INFRASTRUCTURE
                && first.result.verdict() != Outcome.UNKNOWN;
        return knowsLess ? first.beside(this) : beside(first);
    }

    /** The time of both tries. */
    public Spent spent() {
        return seen.map(Examined::spent)
                .orElseGet(Spent::nothing)
                .and(other.map(Tried::spent).orElseGet(Spent::nothing));
    }

    private Tried beside(Tried another) {
        return new Tried(result, seen, withoutServers, Optional.of(another));
    }
}
