package quorumbook.repl.workbook.html;

import java.util.function.Function;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.i18n.Translator;

/** Creates the links from one page to the lessons of a course. */
public record LessonLinks(CourseContent content, Function<LessonId, String> address) {
    boolean has(LessonId id) {
        return content.syllabus().lessons().contains(id);
    }

    public String to(LessonId id) {
        return address.apply(id);
    }

    /** The lesson's title in the current language. */
    public String title(LessonId id) {
        return Translator.current().lookUp(content.lesson(id).title());
    }
}
