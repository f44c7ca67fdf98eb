package quorumbook.repl.attempt.command;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import quorumbook.labs.Report;
import quorumbook.labs.SearchListener;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Message;
import quorumbook.labs.search.Counterexample;
import quorumbook.labs.search.FailedCase;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Tells the learner what one check has found so far, before its verdict. */
public final class SearchFeedback implements SearchListener {
    private final Consumer<Page> output;
    private final Optional<FailedCase> lastFailure;
    private final Consumer<Optional<FailedCase>> memory;
    private final Set<String> shownClaims = new HashSet<>();
    private boolean hasShownAFailure;

    /** @param memory keeps the case that the next check of this exercise tries first */
    public SearchFeedback(
            Consumer<Page> output, Optional<FailedCase> lastFailure, Consumer<Optional<FailedCase>> memory) {
        this.output = output;
        this.lastFailure = lastFailure;
        this.memory = memory;
    }

    @Override
    public Optional<FailedCase> lastFailure() {
        return lastFailure;
    }

    @Override
    public void remember(Optional<FailedCase> failure) {
        memory.accept(failure);
    }

    @Override
    public void lastFailurePasses(boolean faultHappened) {
        output.accept(Page.of(
                faultHappened
                        ? Span.good("The case that failed last time passes now. Checking all cases.")
                        : Span.plain("Your code no longer sends the request at which it failed. Checking all cases.")));
    }

    @Override
    public void claimPassed(String claim) {
        if (shownClaims.isEmpty()) {
            // A later search may still charge a failure to one of them.
            output.accept(Page.of(Span.faint("These checks have passed so far:")));
        }
        shownClaims.add(claim);
        output.accept(Page.writing()
                .indented(2, Span.good("✓"), Span.plain(Message.of(" {0}", claim)))
                .done());
    }

    /** The report without the passed checks that are on the screen already. Its last check stays, so that it has an outcome. */
    Report rest(Report report) {
        List<Report.Judged> rest = new ArrayList<>(report.judged());
        rest.subList(0, rest.size() - 1)
                .removeIf(each -> each.verdict() instanceof Verdict.Pass
                        && shownClaims.contains(each.check().claim())
                        && !report.passesLate(each));
        return new Report(report.lab(), report.seed(), rest, report.history());
    }

    @Override
    public void confirming(Supplier<Report> provisional) {
        Report report = provisional.get();
        // A wrong prediction may have failed another check before the search began.
        report.judged().stream()
                .filter(each -> each.verdict() instanceof Verdict.Fail fail
                        && Counterexample.at(report.history(), fail.events()).isPresent())
                .findFirst()
                .ifPresent(failed -> {
                    hasShownAFailure = true;
                    output.accept(Page.of(Span.warning("A case has failed. Repeating it to make sure."))
                            .then(Verdicts.provisional(report, failed)));
                });
    }

    @Override
    public void notReproduced() {
        if (hasShownAFailure) {
            hasShownAFailure = false;
            output.accept(Page.of(Span.plain("That case passed when it was repeated, so the failure does not count.")));
        }
    }
}
