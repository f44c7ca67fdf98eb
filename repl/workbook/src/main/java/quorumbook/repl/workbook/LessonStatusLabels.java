package quorumbook.repl.workbook;

import java.util.List;
import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Span;

/** Formats the status of a lesson, such as "solved" or "tried", for display. */
public final class LessonStatusLabels {
    private LessonStatusLabels() {}

    /** The label in the table of contents. A lesson without an exercise is "finished" once its last step has been shown. */
    public static Span inContents(CourseContent content, ProgressSummary progressSummary, LessonId id) {
        Optional<ProgressSummary.Lesson> lesson = progressSummary.lesson(id.toString());
        boolean isFinished = content.lab(id).isEmpty() && hasReachedLastStep(content, progressSummary, id);
        return isFinished ? Span.good("finished") : of(lesson);
    }

    private static boolean hasReachedLastStep(CourseContent content, ProgressSummary progressSummary, LessonId id) {
        List<Step> steps = Step.of(content.lesson(id));
        return progressSummary.reachedPositions(id).stream()
                .anyMatch(position -> Position.stepIn(steps, position) == steps.size() - 1);
    }

    public static Span of(Optional<ProgressSummary.Lesson> lesson) {
        if (lesson.isEmpty()) {
            return Span.faint("new");
        }
        switch (lesson.get().status()) {
            case PASSED:
                return Span.good("solved");
            case TRIED:
                return Span.warning("tried");
            case SKIPPED:
                return Span.faint("skipped");
            default:
                return Span.plain("opened");
        }
    }
}
