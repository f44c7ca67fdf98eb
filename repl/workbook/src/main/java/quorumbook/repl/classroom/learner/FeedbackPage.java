package quorumbook.repl.classroom.learner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.protocol.FailingCase;
import quorumbook.repl.classroom.protocol.Feedback;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.file.FileName;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;

/** Builds the page that {@code /feedback} shows. All its text comes from another machine, and is sanitised. */
final class FeedbackPage {
    private static final int LONGEST_TEXT = 2_000;

    private FeedbackPage() {}

    /** @param folder where the pages of failing cases are written */
    static Page of(Feedback feedback, Optional<Path> folder) {
        if (feedback.assignments().isEmpty()) {
            return Page.of(
                    Span.plain(
                            "Your teacher has released no feedback for this workbook. If you handed in from another computer, ask your teacher to merge your two rows."));
        }
        Page.Builder page = Page.builder();
        for (Feedback.GradedAssignment assignment : feedback.assignments()) {
            page.gap().line(Span.title(heading(assignment.name(), assignment.grade(), assignment.exercises())));
            assignment.exercises().forEach(exercise -> add(exercise, folder, page));
        }
        return page.build();
    }

    private static void add(Feedback.GradedExercise exercise, Optional<Path> folder, Page.Builder page) {
        page.indented(2, Span.plain("  "), Span.strong(heading(exercise.id(), exercise.grade(), List.of(exercise))));
        exercise.notes().forEach(note -> page.indented(4, Span.plain("    "), Span.warning(safe(note))));
        List<String> comment = exercise.comment().lines().toList();
        for (int line = 0; line < comment.size(); line++) {
            page.indented(
                    4,
                    Span.plain("    "),
                    Span.strong(line == 0 ? "Your teacher: " : ""),
                    Span.plain(safe(comment.get(line))));
        }
        for (Feedback.FailedCheck check : exercise.failed()) {
            page.indented(
                    6,
                    Span.bad("    ✗ "),
                    Span.plain(safe(check.claim())),
                    Span.plain("  "),
                    Span.faint(safe(check.id())));
            if (!check.expected().template().isEmpty()) {
                page.indented(
                        16, Span.plain("      "), Span.plain(Message.of("expected  {0}", safe(check.expected()))));
            }
            page.indented(16, Span.plain("      "), Span.plain(Message.of("actual    {0}", safe(check.actual()))));
            exercise.failingCase()
                    .filter(failing -> failing.check().equals(check.id()))
                    .flatMap(failing -> folder.flatMap(each -> write(exercise.id(), check, failing, each)))
                    .ifPresent(
                            file -> page.aboutFile(file, 6, Span.plain("      "), Span.plain(FailurePage.link(file))));
        }
    }

    private static Optional<Path> write(String exercise, Feedback.FailedCheck check, FailingCase failing, Path folder) {
        FailedCheck verdict =
                new FailedCheck(safe(check.claim()), safe(check.expected()), safe(check.actual()), failing.events());
        try {
            Optional<FailurePage> page = FailurePage.of(
                    exercise, failing.readHistory(), verdict, SourceFile.of("", failing.readSubmission()));
            Path file = folder.resolve(FileName.of(exercise.replace('/', '-')) + ".html");
            return page.isPresent()
                    ? Optional.of(AtomicFiles.write(file, page.get().document()))
                    : Optional.empty();
        } catch (IOException | RuntimeException e) {
            // The points and the verdict can still be shown without this page.
            LoggerFactory.getLogger(FeedbackPage.class).warn("The page of a failing case was not written.", e);
            return Optional.empty();
        }
    }

    private static String heading(String name, Feedback.Grade grade, List<Feedback.GradedExercise> exercises) {
        if (exercises.stream().anyMatch(Feedback.GradedExercise::wasNotDue)) {
            return Message.of("{0}: not graded yet", safe(name));
        }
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
