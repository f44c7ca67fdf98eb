package quorumbook.repl.classroom.grade;

import java.io.IOException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.ScoringRun;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.kit.Headline;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.protocol.FailingCase;
import quorumbook.repl.classroom.protocol.Feedback;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.classroom.room.ClassRow;
import quorumbook.repl.classroom.room.FeedbackFiles;
import quorumbook.repl.course.DueTime;
import quorumbook.repl.grading.batch.ClassScores;
import quorumbook.repl.grading.batch.StoredAttempts;
import quorumbook.repl.grading.report.Stored;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Releases grades and feedback to a classroom, where its learners can see them. */
record GradeRelease(ClassRecords classroom, ClassScores scores, StoredAttempts attempts) {
    /** The maximum length of one text, which keeps a whole term's feedback within the size of one response. */
    private static final int MAX_TEXT_LENGTH = 500;

    /** Releases these assignments, and warns of any other assignment whose released grades differ from its current grades. */
    Page release(Term term, List<Assignment> released) throws IOException {
        if (term.equals(Term.NONE) || scores.changes().hasPendingLosses()) {
            return Page.empty();
        }
        Page.Builder page = Page.builder();
        List<Recipients.Recipient> recipients =
                new Recipients(classroom, scores).find(warning -> page.line(Span.warning(warning)));
        for (Assignment assignment : term.assignments()) {
            List<FeedbackFiles.LearnerGrades> feedback = new ArrayList<>();
            for (Recipients.Recipient each : recipients) {
                feedback.add(FeedbackFiles.LearnerGrades.to(
                        each.row(), gradedAssignment(assignment, each, released.contains(assignment))));
            }
            if (released.contains(assignment)) {

                long changed = countChangedGrades(classroom.feedback().released(assignment.name()), feedback);
                if (changed > 0) {
                    page.line(Span.warning(Message.of(
                            "{0} was released before. Learners whose points change now: {1}.",
                            assignment.name(), changed)));
                }
                classroom.feedback().release(assignment, feedback);
                page.line(Span.good(Message.of(
                        "Released {0}. Learners who can see their grades with /feedback: {1}.",
                        assignment.name(), feedback.size())));
            } else if (classroom.feedback().isOutdated(assignment.name(), feedback)) {
                page.line(Span.warning(Message.of(
                        "Learners still see earlier grades of {0}. To update them, add --assignment \"{0}\" --release.",
                        assignment.name())));
            }
        }
        return page.build();
    }

    private static long countChangedGrades(
            List<FeedbackFiles.LearnerGrades> before, List<FeedbackFiles.LearnerGrades> now) {
        return now.stream()
                .filter(each -> before.stream()
                        .anyMatch(earlier -> !Collections.disjoint(earlier.workbooks(), each.workbooks())
                                && !earlier.grades()
                                        .grade()
                                        .equals(each.grades().grade())))
                .count();
    }

    private Feedback.GradedAssignment gradedAssignment(
            Assignment assignment, Recipients.Recipient recipient, boolean isReleased) {
        ZonedDateTime due =
                scores.gradeClass().handIns().deadlines().due(recipient.entry().key(), assignment);
        boolean isDue = !Instant.now().isBefore(due.plusMinutes(1).toInstant());
        List<Feedback.GradedExercise> exercises = new ArrayList<>();
        for (Scored scored :
                recipient.entry().resultsFor(assignment.exercises()).toList()) {
            String id = scored.result().exercise();
            if (recipient.hasRival()) {
                exercises.add(releasedBefore(recipient.row(), id).orElse(withoutPoints(scored, List.of())));
            } else if (recipient.withheldMarks().contains(id)
                    || !scored.questions().isEmpty()) {
                // While a question is open, the failed checks may be those of a version that will not count.
                exercises.add(withoutPoints(scored, List.of()));
            } else if (!isDue && scored.result().nothingHandedIn() && !scored.is(Adjustment.Flag.OVERRIDDEN)) {
                exercises.add(withoutPoints(scored, List.of(Sentence.of(Feedback.NOT_DUE, DueTime.format(due)))));
            } else {
                exercises.add(exercise(scored, isReleased));
            }
        }
        return Feedback.GradedAssignment.of(assignment.name(), assignment.due().toInstant(), exercises);
    }

    private Optional<Feedback.GradedExercise> releasedBefore(ClassRow row, String exercise) {
        try {
            return classroom.feedback().of(row).assignments().stream()
                    .flatMap(each -> each.exercises().stream())
                    .filter(each -> each.id().equals(exercise))
                    .findFirst();
        } catch (IOException damaged) {
            // A damaged file must not stop the release that repairs it.
            return Optional.empty();
        }
    }

    private static Feedback.GradedExercise withoutPoints(Scored scored, List<Sentence> notes) {
        Feedback.Grade none =
                new Feedback.Grade(Optional.empty(), Score.plain(scored.points().max()));
        return new Feedback.GradedExercise(scored.result().exercise(), none, notes, "", List.of());
    }

    /** Builds the feedback for one exercise. The reason for open points is left out, because it may name other learners. */
    private Feedback.GradedExercise exercise(Scored scored, boolean isReleased) {
        // Only released work gets translatable messages, because finding their templates reads the history and judges
        // it again.
        List<CheckResult> checks = isReleased && scored.result().verdict() != Outcome.PASS
                ? attempts.translatableChecks(scored.result())
                : scored.result().checks();
        Stored receipt = isReleased && scored.result().verdict() == Outcome.FAIL
                ? attempts.details(scored.result())
                : Stored.NOTHING;
        List<Sentence> notes = new ArrayList<>();
        if (scored.result().nothingHandedIn()) {
            notes.add(Feedback.NOTHING_HANDED_IN);
        }
        attempts.translatableLimits(scored.result()).forEach(limit -> notes.add(sentence(limit)));
        // These notes have numbers, which a learner would take as final.
        if (!Score.of(scored).needsReview()) {
            scored.points().capped().ifPresent(why -> notes.add(sentence(why)));
            notes.addAll(scored.adjustment().notes());
            notes.addAll(pointsOfChecks(scored));
        }
        checks.stream()
                .filter(check ->
                        check.verdict() == Outcome.SKIPPED && check.needs().isEmpty())
                .forEach(check -> notes.add(
                        Sentence.of(Feedback.SKIPPED, check.id(), SafeText.line(check.why(), MAX_TEXT_LENGTH))));
        return new Feedback.GradedExercise(
                scored.result().exercise(),
                grade(Score.of(scored)),
                notes,
                scored.adjustment().comment(),
                checks.stream()
                        .filter(check -> check.verdict() == Outcome.FAIL)
                        .map(check -> failed(check, receipt.headline(check)))
                        .toList(),
                failingCase(scored.result(), receipt));
    }

    /** Lists each check's points for a failed result. Empty without partial credit, so that feedback released earlier stays the same. */
    private static List<Sentence> pointsOfChecks(Scored scored) {
        if (!scored.result().hasShares() || scored.result().verdict() != Outcome.FAIL) {
            return List.of();
        }
        return scored.points().beforeLateRule().stream()
                .filter(each -> each.max().signum() > 0
                        && !each.open()
                        && scored.result().check(each.id()).isPresent())
                .map(each -> Sentence.of(
                        "{0}: {1} of {2} points", each.id(), Score.plain(each.earned()), Score.plain(each.max())))
                .toList();
    }

    private static Feedback.FailedCheck failed(CheckResult check, Headline headline) {
        return new Feedback.FailedCheck(
                check.id(),
                sentence(headline.text()),
                sentence(headline.showsExpected() ? check.expected() : ""),
                sentence(check.actual()));
    }

    /** Returns the failing case of the first failed check that has a failure page. */
    private static Optional<FailingCase> failingCase(AttemptResult result, Stored receipt) {
        return result.checks().stream()
                .filter(check -> receipt.failurePage(result.exercise(), check).isPresent())
                .findFirst()
                .flatMap(check -> {
                    History history = receipt.history().orElseThrow();
                    Event failure = history.events().get(Collections.max(check.events()));
                    return FailingCase.of(
                            check.id(),
                            check.events(),
                            ScoringRun.upToPhaseOf(history, failure),
                            receipt.submission().orElse(""));
                });
    }

    private static Sentence sentence(String stored) {
        return Sentence.of(SafeText.line(stored, MAX_TEXT_LENGTH));
    }

    private static Feedback.Grade grade(Score score) {
        return new Feedback.Grade(
                score.needsReview() ? Optional.empty() : Optional.of(Score.plain(score.earned())),
                Score.plain(score.max()));
    }
}
