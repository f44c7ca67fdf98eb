package quorumbook.repl.workbook.command;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;

/** The part of {@code /lessons} that lists the assignments of the learner's class. It comes first, since the lessons fill several screens. */
final class DueDates {
    /** Late work may still earn points. */
    private static final Duration SHOWN_AFTER_DUE = Duration.ofDays(14);

    private DueDates() {}

    static Page page(Workbook workbook) throws InterruptedException {
        Instant now = Instant.now();
        List<DueDate> dates = workbook.classroom().dueDates().stream()
                .filter(each -> each.due().plus(SHOWN_AFTER_DUE).isAfter(now))
                .toList();
        if (dates.isEmpty()) {
            return Page.empty();
        }
        Page.Writing page = Page.writing().line(Span.title("Your class's assignments"));
        for (DueDate date : dates) {
            String time = Assignment.format(date.due().atZone(ZoneId.systemDefault()));
            page.indented(
                    2,
                    date.due().isAfter(now)
                            ? Span.plain(Message.of("{0} is due {1}: {2}", date.assignment(), time, date.exercises()))
                            : Span.faint(
                                    Message.of("{0} was due {1}: {2}", date.assignment(), time, date.exercises())));
        }
        return page.line(Span.faint("/submit --class hands in your work, and /feedback shows your points."))
                .gap()
                .done();
    }
}
