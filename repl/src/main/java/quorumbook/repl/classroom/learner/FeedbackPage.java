package quorumbook.repl.classroom.learner;

import quorumbook.labs.history.Sentence;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.protocol.Feedback;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** What {@code /feedback} shows. All its text comes from another machine. */
final class FeedbackPage {
    private static final int LONGEST_TEXT = 2_000;

    private FeedbackPage() {}

    static Page of(Feedback feedback) {
        if (feedback.assignments().isEmpty()) {
            return Page.of(
                    Span.plain(
                            "Your teacher has released no feedback for this workbook. If you handed in from another computer, ask your teacher to merge your two rows."));
        }
        Page.Writing page = Page.writing();
        for (Feedback.GradedAssignment assignment : feedback.assignments()) {
            page.gap().line(Span.title(heading(assignment.name(), assignment.grade())));
            assignment.exercises().forEach(exercise -> add(exercise, page));
        }
        return page.done();
    }

    private static void add(Feedback.GradedExercise exercise, Page.Writing page) {
        page.indented(2, Span.plain("  "), Span.strong(heading(exercise.id(), exercise.grade())));
        exercise.notes().forEach(note -> page.indented(4, Span.plain("    "), Span.warning(safe(note))));
        if (!exercise.comment().isEmpty()) {
            page.indented(4, Span.plain("    "), Span.strong("Your teacher: "), Span.plain(safe(exercise.comment())));
        }
        for (Feedback.FailedCheck check : exercise.failed()) {
            page.indented(
                            6,
                            Span.bad("    ✗ "),
                            Span.plain(safe(check.claim())),
                            Span.plain("  "),
                            Span.faint(safe(check.id())))
                    .indented(16, Span.plain("      "), Span.plain(Message.of("expected  {0}", safe(check.expected()))))
                    .indented(16, Span.plain("      "), Span.plain(Message.of("actual    {0}", safe(check.actual()))));
        }
    }

    private static String heading(String name, Feedback.Grade grade) {
        return grade.earned()
                .map(earned -> Message.of("{0}: {1} of {2} points", safe(name), safe(earned), safe(grade.max())))
                .orElseGet(() -> Message.of("{0}: your teacher has yet to decide the points", safe(name)));
    }

    private static String safe(Sentence sentence) {
        return new Sentence(
                        safe(sentence.template()),
                        sentence.arguments().stream().map(FeedbackPage::safe).toList())
                .toString();
    }

    private static String safe(String text) {
        return SafeText.line(text, LONGEST_TEXT);
    }
}
