package quorumbook.labs.history.invariant;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.text.Texts;

/**
 * The minimum activity that an invariant needs. An invariant that was never put to the test must not count as satisfied.
 *
 * @param what names the things that are counted, in the plural
 */
record MinimumEvidence(int least, String what) {
    MinimumEvidence {
        if (least < 1) {
            throw new IllegalArgumentException(Texts.of("at least {0} {1} would prove nothing", least, what));
        }
    }

    /** Returns {@link Judgement.CannotTell} if the count is below the minimum. */
    Optional<Judgement> cannotTellIfBelow(int seen) {
        return seen >= least
                ? Optional.empty()
                : Optional.of(new Judgement.CannotTell(
                        Texts.of("only {0} {1} of the {2} that are needed to tell", seen, what, least)));
    }

    /** Joins the first three texts, and appends how many texts were left out. */
    static String summarize(List<String> all) {
        int shown = Math.min(all.size(), 3);
        String words = Texts.join(", ", all.subList(0, shown));
        return shown < all.size() ? Texts.of("{0} and {1} more", words, all.size() - shown) : words;
    }
}
