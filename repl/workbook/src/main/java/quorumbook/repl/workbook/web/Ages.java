package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import quorumbook.labs.text.Texts;

/** Describes how old an observation of the cluster was at {@code shownAt}. The text is empty for a fresh observation. */
record Ages(Instant shownAt, StageView.Mode mode) {
    private static final long STALE_SECONDS = 3;

    Age of(Optional<? extends Seen<?>> seen) {
        return seen.map(each -> of(each.at())).orElse(new Age("not observed", false));
    }

    Age of(Instant observed) {
        long seconds = Duration.between(observed, shownAt).toSeconds();
        String amount = seconds < 120 ? seconds + " s" : Texts.of("{0} min", seconds / 60);
        if (seconds < STALE_SECONDS) {
            return new Age("", false);
        }
        return new Age(
                Texts.of(
                        mode == StageView.Mode.FROZEN ? "seen {0} before{1}" : "seen {0} ago{1}",
                        amount,
                        mode == StageView.Mode.CHECKING ? ", paused for the check" : ""),
                true);
    }
}
