package quorumbook.repl.workbook.web;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.ComparedReport;
import quorumbook.repl.page.failure.FailurePage;

/** Holds the HTML page that explains the last check's failure, with the learner's source as it was at that check. Thread-safe. */
public final class LastFailure {
    private @Nullable Report report;
    private Optional<FailurePage> page = Optional.empty();
    private long id;

    /** @param id differs for each check */
    record IdentifiedPage(long id, FailurePage page) {}

    void update(AttemptSession session) {
        session.latestReport().ifPresent(latest -> set(latest, build(session)));
    }

    /** Builds the page. Empty unless the last check has failed, and the failure has recorded events that the page can show. */
    public static Optional<FailurePage> build(AttemptSession session) {
        try {
            return session.latestReport()
                    .filter(latest -> latest.outcome() == Verdict.Outcome.FAIL)
                    .flatMap(failed -> FailurePage.of(failed, session.checkedSource()));
        } catch (RuntimeException e) {
            // A failure to build the page must not prevent the verdict from being shown.
            LoggerFactory.getLogger(LastFailure.class).warn("The page of the failure was not built.", e);
            return Optional.empty();
        }
    }

    private synchronized void set(Report latest, Optional<FailurePage> built) {
        report = latest;
        page = built;
        id++;
    }

    @SuppressWarnings("ReferenceEquality")
    synchronized Optional<IdentifiedPage> of(AttemptSession session) {
        return session.latestReport()
                .or(() -> session.lastResult().map(ComparedReport::report))
                .filter(latest -> latest == report)
                .flatMap(latest -> page)
                .map(built -> new IdentifiedPage(id, built));
    }
}
