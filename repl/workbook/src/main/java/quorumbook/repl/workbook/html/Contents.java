package quorumbook.repl.workbook.html;

import java.util.Map;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.page.Span;

/**
 * The data for the list of lessons that is shown beside the open lesson.
 *
 * @param marks the progress label of each lesson that the learner has opened
 */
public record Contents(LessonLinks links, LessonId open, Map<LessonId, Span> marks) {
    public Syllabus syllabus() {
        return links.content().syllabus();
    }
}
