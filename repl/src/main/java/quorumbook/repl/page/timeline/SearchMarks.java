package quorumbook.repl.page.timeline;

import java.util.Optional;
import quorumbook.labs.history.Event;

/** The timeline's marks for a fault search, and for the steps of its failing case. */
final class SearchMarks {
    private SearchMarks() {}

    static Optional<Mark> of(Event event) {
        if (event instanceof Event.Requested request) {
            String template = request.reply().isEmpty() ? "%s: %s" : "%s: %s → %s";
            return Optional.of(Mark.of(
                    Lane.client(request.worker()),
                    request.ok() ? Sign.ACKNOWLEDGED : Sign.REFUSED,
                    template.formatted(request.worker(), request.describe(), request.reply())));
        }
        if (event instanceof Event.Notified watch) {
            return Optional.of(Mark.of(
                    Lane.client(watch.worker()),
                    Sign.USED,
                    "%s: watch event %s %s".formatted(watch.worker(), watch.type(), watch.path())));
        }
        return ofLab(event);
    }

    private static Optional<Mark> ofLab(Event event) {
        if (event instanceof Event.Intervened lab) {
            return Optional.of(Mark.of(
                    Lane.WORKBOOK,
                    lab.cause() == Event.Intervention.SCENARIO ? Sign.USED : Sign.FAULT,
                    lab.what().toString()));
        }
        if (event instanceof Event.Violated violation) {
            return Optional.of(
                    Mark.of(Lane.WORKBOOK, Sign.REFUSED, violation.actual().toString()));
        }
        if (event instanceof Event.Searched search) {
            return Optional.of(Mark.of(
                    Lane.WORKBOOK,
                    Sign.SEEN,
                    search.endedEarly()
                            ? "case %d of this phase begins"
                                    .formatted(search.cases().size())
                            : "cases passed in this phase: %d".formatted(search.passed())));
        }
        return Optional.empty();
    }
}
