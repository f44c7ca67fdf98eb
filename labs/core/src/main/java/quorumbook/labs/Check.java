package quorumbook.labs;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.history.History;

/**
 * A claim and the pure function that judges it on a history: no clock, no cluster, no client.
 *
 * @param id kebab-case, states the truth: {@code third-server-leads}
 * @param claim a sentence without full stop that the learner reads
 * @param kind whether it holds before anything is done
 * @param needs the check that must pass before this one says anything, if any
 * @param headlines for an expectation, the sentence that says what happened if it is not met
 */
public record Check(
        String id,
        String claim,
        Kind kind,
        Optional<String> needs,
        Function<History, Verdict> judge,
        Map<String, String> headlines) {
    /** The key of the headline for all expectations that have none of their own. */
    public static final String ANY_EXPECTATION = "";

    public Check {
        headlines = Map.copyOf(headlines);
    }

    public Check(String id, String claim, Kind kind, Optional<String> needs, Function<History, Verdict> judge) {
        this(id, claim, kind, needs, judge, Map.of());
    }

    /** The two kinds of properties (Lamport, "Proving the Correctness of Multiprocess Programs", 1977), as far as points go. */
    public enum Kind {
        /** Something good has happened: it does not hold on the untouched lab, and who reaches it earns points. */
        PROGRESS,
        /** Nothing bad has happened: it holds on the untouched lab, earns nothing, and caps the exercise when it is broken. */
        SAFETY
    }

    /** A check of progress, as nearly all are. */
    public static Check check(String id, String claim, Function<History, Verdict> judge) {
        return new Check(id, claim, Kind.PROGRESS, Optional.empty(), judge);
    }

    /** A check of safety, which holds from the beginning. */
    public static Check safety(String id, String claim, Function<History, Verdict> judge) {
        return new Check(id, claim, Kind.SAFETY, Optional.empty(), judge);
    }

    /** The same check, skipped unless {@code other} passes. */
    public Check after(String other) {
        return new Check(id, claim, kind, Optional.of(other), judge, headlines);
    }

    /** The same, with a name that the compiler checks. */
    public Check after(Check other) {
        return after(other.id);
    }

    /**
     * The same check, with the sentence that the learner reads when it fails: "The sign does not say open." It must be true for every
     * way in which the check fails. The kit has its own sentences for predictions, and for calls that are undefined, throw or hang.
     */
    public Check onFailure(String headline) {
        return onFailure(ANY_EXPECTATION, headline);
    }

    /**
     * The same for one way to fail. {@code expectation} is the template of what was expected or found, whose placeholders the
     * headline may use. For a wait, it is the subject; {@code {0}} is then the expected value, and {@code {1}} the actual one.
     */
    public Check onFailure(String expectation, String headline) {
        Map<String, String> all = new HashMap<>(headlines);
        all.put(expectation, headline);
        return new Check(id, claim, kind, needs, judge, all);
    }

    public boolean isSafety() {
        return kind == Kind.SAFETY;
    }

    /** The same check, judged otherwise. */
    public Check judgedBy(Function<History, Verdict> other) {
        return new Check(id, claim, kind, needs, other, headlines);
    }
}
