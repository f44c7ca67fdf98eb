package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.ExtendedCheck;
import quorumbook.repl.grading.result.CheckResult;

/** What a rubric says of one exercise: its points, and what it says of single checks. */
record Worth(BigDecimal points, Map<String, Share> checks, boolean hasExtended, boolean setsShares) {
    static final BigDecimal DEFAULT = BigDecimal.TEN;

    Worth {
        checks = Map.copyOf(checks);
    }

    Worth(BigDecimal points, Map<String, Share> checks) {
        this(points, checks, false, !checks.isEmpty());
    }

    /** What is said of that exercise where no rubric says more than its points. */
    static Worth of(BigDecimal points, Declared declared) {
        return of(points, declared, Map.of());
    }

    /** The same, where {@code said} says something else of single checks. */
    static Worth of(BigDecimal points, Declared declared, Map<String, Share> said) {
        Map<String, Share> checks = new HashMap<>();
        declared.safety().forEach(check -> checks.put(check, Share.SAFETY));
        checks.putAll(said);
        return new Worth(points, checks, declared.hasExtended(), false);
    }

    /** The extended check's share; empty unless the rubric asks for that check. */
    Optional<Share> extended() {
        return Optional.ofNullable(checks.get(ExtendedCheck.ID)).filter(any -> hasExtended);
    }

    /** For a rubric that sets shares. The checks that it does not name have one each, whatever the exercise declares. */
    Worth settingShares() {
        return new Worth(points, checks, hasExtended, true);
    }

    BigDecimal sharesOf(CheckResult check) {
        return check.shares()
                .filter(any -> !setsShares)
                .map(count -> BigDecimal.valueOf(count))
                .orElse(of(check.id()).shares());
    }

    /** A safety check that was judged with a share costs only that share, unless the rubric sets the exercise's checks. */
    boolean caps(CheckResult check) {
        boolean hasOwnShare = !setsShares && check.shares().orElse(0) > 0;
        return of(check.id()).safety() && !hasOwnShare;
    }

    Share of(String check) {
        return checks.getOrDefault(check, Share.EQUAL);
    }

    /**
     * A check's part in its exercise.
     *
     * @param shares how many shares of the exercise's points it is worth
     * @param safety whether its failure caps the whole exercise
     * @param cap the fraction of the exercise's points that is then the most
     */
    record Share(BigDecimal shares, boolean safety, BigDecimal cap) {
        static final Share EQUAL = new Share(BigDecimal.ONE, false, BigDecimal.ZERO);
        static final Share NONE = new Share(BigDecimal.ZERO, false, BigDecimal.ZERO);
        static final Share SAFETY = new Share(BigDecimal.ZERO, true, BigDecimal.ZERO);
    }
}
