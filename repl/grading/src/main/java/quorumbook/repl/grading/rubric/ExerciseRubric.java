package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.ExtendedCheck;
import quorumbook.repl.grading.result.CheckResult;

/** The rubric's settings for one exercise: its points, and each check's share (weight) in those points. */
record ExerciseRubric(BigDecimal points, Map<String, Share> checks, boolean hasExtended, boolean setsShares) {
    static final BigDecimal DEFAULT_POINTS = BigDecimal.TEN;

    ExerciseRubric {
        checks = Map.copyOf(checks);
    }

    ExerciseRubric(BigDecimal points, Map<String, Share> checks) {
        this(points, checks, false, !checks.isEmpty());
    }

    static ExerciseRubric of(BigDecimal points, DeclaredChecks declared) {
        return of(points, declared, Map.of());
    }

    /** The settings of an exercise, where {@code overrides} replaces the default shares of individual checks. */
    static ExerciseRubric of(BigDecimal points, DeclaredChecks declared, Map<String, Share> overrides) {
        Map<String, Share> checks = new HashMap<>();
        declared.safety().forEach(check -> checks.put(check, Share.SAFETY));
        checks.putAll(overrides);
        return new ExerciseRubric(points, checks, declared.hasExtended(), false);
    }

    /** The share of the optional extended check; empty unless the rubric enables that check. */
    Optional<Share> extended() {
        return Optional.ofNullable(checks.get(ExtendedCheck.ID)).filter(any -> hasExtended);
    }

    /** A copy in which the rubric sets the shares. Checks that the rubric does not list get one share, whatever the exercise declares. */
    ExerciseRubric withSharesSetByRubric() {
        return new ExerciseRubric(points, checks, hasExtended, true);
    }

    BigDecimal sharesOf(CheckResult check) {
        return check.shares()
                .filter(any -> !setsShares)
                .map(count -> BigDecimal.valueOf(count))
                .orElse(of(check.id()).shares());
    }

    /**
     * Whether a failure of the check limits the points of the whole exercise. If the result gives a safety check its own shares, its
     * failure costs only those shares, unless the rubric sets the shares of this exercise.
     */
    boolean capsExercise(CheckResult check) {
        boolean hasOwnShare = !setsShares && check.shares().orElse(0) > 0;
        return of(check.id()).safety() && !hasOwnShare;
    }

    Share of(String check) {
        return checks.getOrDefault(check, Share.EQUAL);
    }

    /**
     * How one check counts in its exercise.
     *
     * @param shares how many shares of the exercise's points the check is worth
     * @param safety whether a failure of the check caps the whole exercise
     * @param cap the fraction of the exercise's points that can still be earned after such a failure
     */
    record Share(BigDecimal shares, boolean safety, BigDecimal cap) {
        static final Share EQUAL = new Share(BigDecimal.ONE, false, BigDecimal.ZERO);
        static final Share NONE = new Share(BigDecimal.ZERO, false, BigDecimal.ZERO);
        static final Share SAFETY = new Share(BigDecimal.ZERO, true, BigDecimal.ZERO);
    }
}
