package quorumbook.repl.workbook.html;

import java.util.Map;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.page.Span;

/** The list of lessons beside the open lesson. {@code marks} has a progress label for each lesson that the learner has opened. */
public record Contents(LessonLinks links, LessonId open, Map<LessonId, Span> marks) {
    public Syllabus syllabus() {
        return links.content().syllabus();
    }
}
