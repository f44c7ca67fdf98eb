package quorumbook.repl.workbook.command;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Attempt;
import quorumbook.labs.Report;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Settling;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.ResetReasons;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/**
 * Advises the learner to reset the exercise, once per attempt for each {@link quorumbook.labs.Lab#reasonToReset}. Never blocks: it uses
 * only existing observations of the servers.
 */
final class ResetAdvice {
    private final Set<String> shownReasons = new HashSet<>();
    private Optional<Attempt> advisedAttempt = Optional.empty();
    private Instant lastChange = Instant.MIN;

    /** Records that a command has acted on servers, so that earlier observations are ignored. */
    void serversChanged() {
        lastChange = Instant.now();
    }

    /** Shows the reason again after a verdict or a hint, which would otherwise suggest that the attempt can still be repaired. */
    void repeatUnlessSolved(AttemptSession session) {
        if (session.latestReport().filter(Report::isSolved).isEmpty()) {
            shownReasons.clear();
            show(session);
        }
    }

    void show(AttemptSession session) {
        Optional<Attempt> attempt = session.attemptIfReady();
        // Ignore the playground, so that visiting it does not count as a new attempt and repeat the advice.
        if (attempt.isEmpty() || !session.hasExercise()) {
            return;
        }
        if (!attempt.equals(advisedAttempt)) {
            advisedAttempt = attempt;
            shownReasons.clear();
        }
        Optional<Observation> settled = session.observation()
                .filter(seen -> seen.at().isAfter(lastChange))
                .filter(seen -> Settling.isOver(attempt.get().cluster().spec(), seen));
        ResetReasons.of(attempt.get(), settled)
                .filter(shownReasons::add)
                .ifPresent(reason -> session.screen()
                        .show(Page.of(
                                Span.warning(Texts.of("{0} ", reason)),
                                Span.code("/reset"),
                                Span.plain(" starts the exercise again."))));
    }
}
