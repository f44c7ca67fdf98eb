package quorumbook.repl.workbook;

import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Span;

/** Formats the status of a lesson, such as "solved" or "tried", for display. */
public final class Marks {
    private Marks() {}

    /** A lesson without an exercise is finished once its last part has been shown. */
    public static Span inContents(CourseContent content, Standing standing, LessonId id) {
        Optional<Standing.Lesson> lesson = standing.lesson(id.toString());
        boolean isFinished = content.lab(id).isEmpty()
                && standing.hasReached(id, Step.of(content.lesson(id)).size() - 1);
        return isFinished ? Span.good("finished") : of(lesson);
    }

    public static Span of(Optional<Standing.Lesson> lesson) {
        if (lesson.isEmpty()) {
            return Span.faint("new");
        }
        switch (lesson.get().mark()) {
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
