package quorumbook.repl.attempt.command;

import quorumbook.labs.search.Counterexample;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import quorumbook.labs.Report;
import quorumbook.labs.SearchListener;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Message;
import quorumbook.labs.search.FailedCase;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Tells the learner what one check has found so far, before its verdict. */
public final class SearchFeedback implements SearchListener {
    private final Consumer<Page> output;
    private final Optional<FailedCase> lastFailure;
    private final Consumer<Optional<FailedCase>> memory;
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
    public void lastFailurePasses() {
        output.accept(Page.of(Span.good("The case that failed last time passes now. Checking all cases.")));
    }

    @Override
    public void claimPassed(String claim) {
        output.accept(Page.writing()
                .indented(2, Span.faint(Message.of("passed: {0}", claim)))
                .done());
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
                            .then(Verdicts.expectedAndActual((Verdict.Fail) failed.verdict())));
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
