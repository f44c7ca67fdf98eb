package quorumbook.repl.workbook.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Marks;
import quorumbook.repl.workbook.Standing;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.html.Contents;
import quorumbook.repl.workbook.html.LessonLinks;

/**
 * What only an input can change, read after each one.
 *
 * @param offered what Enter would run or begin in the terminal, or empty
 * @param isSolved whether the open exercise has ever passed
 * @param hasQuiz whether the open lesson has questions that may be asked now
 */
public record CourseState(
        String offered,
        Contents contents,
        long solved,
        int exercises,
        boolean followsCorePath,
        boolean isSolved,
        boolean hasQuiz) {
    static CourseState of(Workbook workbook, Conversation conversation, LessonLinks links) {
        Standing standing = workbook.standing();
        Map<LessonId, Span> marks = new HashMap<>();
        for (LessonId id : workbook.book().syllabus().lessons()) {
            standing.lesson(id.toString()).ifPresent(lesson -> marks.put(id, Marks.of(Optional.of(lesson))));
        }
        boolean followsCorePath = workbook.navigator().followsCorePath();
        List<LessonId> exercises = workbook.book().exercises().stream()
                .filter(id ->
                        !followsCorePath || workbook.book().syllabus().core().contains(id))
                .toList();
        LessonId open = workbook.lesson().id();
        return new CourseState(
                // The terminal offers /web to show a failing case, which an open page does by itself.
                conversation.offered().filter(line -> !line.equals("/web")).orElse(""),
                new Contents(links, open, marks),
                exercises.stream().filter(standing::isSolved).count(),
                exercises.size(),
                followsCorePath,
                standing.isSolved(open),
                workbook.quizzes().isUnlocked(open)
                        && !workbook.quizzes().of(open).isEmpty());
    }
}
