package quorumbook.repl.grading.result;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.ExtendedCheck;

/**
 * One learner's submission to one exercise, judged: the one result that all formats are written from.
 *
 * @param learner the name of the submission's folder or archive, made harmless: the key of the learner in all files
 * @param exercise such as {@code zookeeper/tree}
 * @param title the lesson's
 * @param attempt a UUID
 * @param seed what the names and values of the attempt were drawn from
 * @param submitted SHA-256 of the judged text, in hexadecimal digits; empty if none was judged
 * @param gradedAt when the verdict was there
 * @param took from a ready cluster to the verdict
 * @param trouble why nothing or not all could be judged, a sentence: no file, an unreadable file, a fault of ours
 * @param blame whose the trouble is
 * @param limits what was ended since it was too long, too large, or not allowed, such as {@code limit: processes}
 * @param declared how many checks the exercise has: fewer results than that is never a pass
 * @param checks in the exercise's order
 * @param output what the learner would have seen, bounded
 * @param again whether a first run came to unknown and this is the second, on a fresh cluster
 */
public record AttemptResult(
        String learner,
        String exercise,
        String title,
        String attempt,
        long seed,
        String submitted,
        Instant gradedAt,
        Duration took,
        Engine engine,
        Optional<String> trouble,
        Blame blame,
        List<String> limits,
        int declared,
        List<CheckResult> checks,
        String output,
        boolean again) {
    /** The trouble of a missing submission. Stored results have no other mark for it, so it never changes. */
    public static final String NOTHING_HANDED_IN = "nothing was handed in";

    public static final String NOT_GRADED_YET = "this was handed in, but the exercise has not been graded since";

    public AttemptResult {
        limits = List.copyOf(limits);
        checks = List.copyOf(checks);
    }

    /** The same without a verdict, for trouble of ours. */
    public AttemptResult troubled(String why) {
        return new AttemptResult(
                learner,
                exercise,
                title,
                attempt,
                seed,
                submitted,
                gradedAt,
                took,
                engine,
                Optional.of(why),
                Blame.INFRASTRUCTURE,
                limits,
                declared,
                checks,
                output,
                again);
    }

    /** A result without a run, for the same exercise and with the same time and engine. */
    public AttemptResult withoutRun(String learner, String attempt, long seed, String why, Blame blame) {
        return new AttemptResult(
                learner,
                exercise,
                title,
                attempt,
                seed,
                "",
                gradedAt,
                Duration.ZERO,
                engine,
                Optional.of(why),
                blame,
                List.of(),
                declared,
                List.of(),
                "",
                false);
    }

    /** The same under another learner's key. */
    public AttemptResult of(String key) {
        return new AttemptResult(
                key, exercise, title, attempt, seed, submitted, gradedAt, took, engine, trouble, blame, limits,
                declared, checks, output, again);
    }

    /** The same with another {@code gradedAt}. */
    public AttemptResult at(Instant time) {
        return new AttemptResult(
                learner, exercise, title, attempt, seed, submitted, time, took, engine, trouble, blame, limits,
                declared, checks, output, again);
    }

    /** The same with checks added or taken out, which changes {@code declared} by as many. */
    public AttemptResult withChecks(List<CheckResult> others) {
        int count = declared + others.size() - checks.size();
        return new AttemptResult(
                learner, exercise, title, attempt, seed, submitted, gradedAt, took, engine, trouble, blame, limits,
                count, others, output, again);
    }

    public Optional<CheckResult> check(String id) {
        return checks.stream().filter(check -> check.id().equals(id)).findFirst();
    }

    /** Whose fault it is that an exercise was not passed. */
    public enum Blame {
        NOBODY,
        LEARNER,
        INFRASTRUCTURE
    }

    /**
     * A failed check fails the exercise; else trouble of ours, an unknown, or a check that is missing makes it unknown;
     * else trouble of the learner's skips it; a pass is what is left, if anything was judged at all.
     */
    public Outcome verdict() {
        if (has(Outcome.FAIL)) {
            return Outcome.FAIL;
        }
        if (trouble.isPresent() && blame == Blame.LEARNER) {
            return Outcome.SKIPPED;
        }
        boolean whole = !checks.isEmpty() && checks.size() == declared && trouble.isEmpty();
        if (!whole || has(Outcome.UNKNOWN)) {
            return Outcome.UNKNOWN;
        }
        return has(Outcome.SKIPPED) ? Outcome.UNKNOWN : Outcome.PASS;
    }

    /** The check that this one needs, if there is one and it has not passed. */
    public Optional<CheckResult> unmetPrerequisite(CheckResult check) {
        return checks.stream()
                .filter(each -> check.needs().equals(Optional.of(each.id())) && each.verdict() != Outcome.PASS)
                .findFirst();
    }

    /** Whether it was judged with the exercise's rules for partial credit. */
    public boolean hasShares() {
        return checks.stream().anyMatch(check -> check.shares().isPresent());
    }

    /** Whether an ordinary check has failed, so that those rules decide its points. */
    public boolean failsOrdinaryCheck() {
        return checks.stream()
                .anyMatch(
                        check -> check.verdict() == Outcome.FAIL && !check.id().equals(ExtendedCheck.ID));
    }

    public boolean hasUndecidedCheck() {
        return checks.stream().anyMatch(CheckResult::needsAnotherRun);
    }

    /** Whether any check has that verdict. */
    public boolean has(Outcome outcome) {
        return checks.stream().anyMatch(check -> check.verdict() == outcome);
    }

    public boolean nothingHandedIn() {
        return blame == Blame.LEARNER
                && trouble.filter(NOTHING_HANDED_IN::equals).isPresent();
    }
}
