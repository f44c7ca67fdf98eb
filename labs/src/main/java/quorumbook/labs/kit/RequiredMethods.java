package quorumbook.labs.kit;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;
import quorumbook.labs.text.Texts;

/** The methods that an exercise says that it calls, through {@link Claim#calling} or {@link Checks#callable}. */
public final class RequiredMethods {
    static final String CALLABLE = "the lab can call {0}";

    private static final Pattern NAME = Pattern.compile("\\w+(?=\\()");

    private RequiredMethods() {}

    /**
     * Their names; none if the exercise does not say. A check keeps them inside its judge, so this has it judge a trial that could
     * call nothing.
     */
    public static List<String> of(Lab lab) {
        History notCallable = new History(
                lab.given(0),
                List.of(
                        Trial.NUMBER.event(Instant.EPOCH, "1"),
                        Trial.NOT_CALLABLE.event(Instant.EPOCH, "?"),
                        Trial.END.event(Instant.EPOCH, Trial.End.EARLY)));
        return lab.checks().stream()
                .flatMap(check -> signatures(check, notCallable).stream())
                .limit(1)
                .flatMap(signatures -> NAME.matcher(signatures).results())
                .map(MatchResult::group)
                .toList();
    }

    /** Whether a check failed because one of them is missing or does not compile. */
    public static boolean wereNotCallable(Verdict verdict) {
        return signatures(verdict).isPresent();
    }

    private static Optional<String> signatures(Check check, History notCallable) {
        try {
            return signatures(check.judge().apply(notCallable));
        } catch (RuntimeException e) {
            // A check of something else may rely on events that every real trial has.
            return Optional.empty();
        }
    }

    private static Optional<String> signatures(Verdict verdict) {
        return verdict instanceof Verdict.Fail fail
                ? Texts.sourceOf(fail.expected())
                        .filter(expected -> expected.template().equals(CALLABLE))
                        .map(expected -> expected.arguments().get(0))
                : Optional.empty();
    }
}
