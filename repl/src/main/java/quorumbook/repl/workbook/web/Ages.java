package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Says how old an observation was at the time that is drawn. */
record Ages(Instant drawn, StageView.Mode mode) {
    private static final long STALE_SECONDS = 3;

    Age of(Optional<? extends Seen<?>> seen) {
        return seen.map(each -> of(each.at())).orElse(new Age("not observed", false));
    }

    Age of(Instant observed) {
        long seconds = Duration.between(observed, drawn).toSeconds();
        String amount = seconds < 1 ? "<1 s" : seconds < 120 ? seconds + " s" : seconds / 60 + " min";
        boolean stale = seconds >= STALE_SECONDS;
        return new Age(
                "seen " + amount + (mode == StageView.Mode.FROZEN ? " before" : " ago")
                        + (stale && mode == StageView.Mode.CHECKING ? ", paused for the check" : ""),
                stale);
    }
}
