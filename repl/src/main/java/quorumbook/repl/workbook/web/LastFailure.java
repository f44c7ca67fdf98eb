package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;

/** The page of the last check's failure, with the source as it was at that check. Thread-safe. */
public final class LastFailure {
    private @Nullable Report report;
    private Optional<FailurePage> page = Optional.empty();
    private long id;

    /** @param id differs for each check */
    record Shown(long id, FailurePage page) {}

    /** Call it on the prompt's thread, which alone may read the definitions. */
    void update(AttemptSession session) {
        session.latestReport().ifPresent(latest -> set(latest, build(session)));
    }

    /** Empty unless the last check has failed, and has steps to show. Call it on the prompt's thread. */
    public static Optional<FailurePage> build(AttemptSession session) {
        try {
            return session.latestReport()
                    .filter(latest -> latest.outcome() == Verdict.Outcome.FAIL)
                    .flatMap(failed -> FailurePage.of(failed, source(session)));
        } catch (RuntimeException e) {
            // The verdict is worth more than its page.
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
    synchronized Optional<Shown> of(AttemptSession session) {
        return session.latestReport()
                .filter(latest -> latest == report)
                .flatMap(latest -> page)
                .map(built -> new Shown(id, built));
    }

    /** An opened file has the learner's own line numbers and comments, and the definitions also have what was typed. */
    private static List<SourceFile> source(AttemptSession session) {
        List<String> definitions = session.interpreters().definitions();
        List<SourceFile> files = new ArrayList<>();
        session.interpreters().files().texts().forEach((name, text) -> {
            if (definitions.stream().anyMatch(each -> !each.startsWith("import ") && text.contains(each.strip()))) {
                files.add(new SourceFile(name, text));
            }
        });
        files.addAll(SourceFile.of("", String.join("\n", definitions)));
        return files;
    }
}
