package quorumbook.repl.workbook.html;

import java.util.function.Function;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.i18n.Translator;

/** Creates the links from one page to the lessons of a course. */
public record LessonLinks(Book book, Function<LessonId, String> address) {
    boolean has(LessonId id) {
        return book.syllabus().lessons().contains(id);
    }

    public String to(LessonId id) {
        return address.apply(id);
    }

    /** In the current language. */
    public String title(LessonId id) {
        return Translator.current().lookUp(book.lesson(id).title());
    }
}
