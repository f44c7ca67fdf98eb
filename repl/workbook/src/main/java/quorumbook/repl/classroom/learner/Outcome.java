package quorumbook.repl.classroom.learner;

import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** The result of a request to the teacher's server, with the text to show to the learner. */
public record Outcome(boolean succeeded, Page page) {
    static Outcome done(String sentence) {
        return new Outcome(true, Page.of(Span.good(sentence)));
    }

    static Outcome refused(String sentence) {
        return new Outcome(false, Page.of(Span.bad(sentence)));
    }

    public Outcome withWarning(String sentence) {
        return new Outcome(succeeded, page.then(Page.of(Span.warning(sentence))));
    }

    Outcome and(Outcome next) {
        return new Outcome(succeeded && next.succeeded, page.then(next.page));
    }
}
