package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.ExtendedCheck;
import quorumbook.repl.grading.result.CheckResult;

/** The rubric's settings for one exercise: its points, and the shares of individual checks. */
record ExerciseRubric(BigDecimal points, Map<String, Share> checks, boolean hasExtended, boolean setsShares) {
    static final BigDecimal DEFAULT_POINTS = BigDecimal.TEN;

    ExerciseRubric {
        checks = Map.copyOf(checks);
    }

    ExerciseRubric(BigDecimal points, Map<String, Share> checks) {
        this(points, checks, false, !checks.isEmpty());
    }

    /** The settings of an exercise for which the rubric gives only the points. */
    static ExerciseRubric of(BigDecimal points, DeclaredChecks declared) {
        return of(points, declared, Map.of());
    }

    /** The settings of an exercise, in which {@code overrides} overrides the default shares of individual checks. */
    static ExerciseRubric of(BigDecimal points, DeclaredChecks declared, Map<String, Share> overrides) {
        Map<String, Share> checks = new HashMap<>();
        declared.safety().forEach(check -> checks.put(check, Share.SAFETY));
        checks.putAll(overrides);
        return new ExerciseRubric(points, checks, declared.hasExtended(), false);
    }

    /** The extended check's share; empty unless the rubric asks for that check. */
    Optional<Share> extended() {
        return Optional.ofNullable(checks.get(ExtendedCheck.ID)).filter(any -> hasExtended);
    }

    /** A copy in which the rubric sets the shares. Checks that the rubric does not list get one share, whatever the exercise declares. */
    ExerciseRubric settingShares() {
        return new ExerciseRubric(points, checks, hasExtended, true);
    }

    BigDecimal sharesOf(CheckResult check) {
        return check.shares()
                .filter(any -> !setsShares)
                .map(count -> BigDecimal.valueOf(count))
                .orElse(of(check.id()).shares());
    }

    /**
     * Whether a failure of the check caps the exercise. A safety check whose result has shares of its own costs only those shares, unless
     * the rubric sets the shares of this exercise.
     */
    boolean caps(CheckResult check) {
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
