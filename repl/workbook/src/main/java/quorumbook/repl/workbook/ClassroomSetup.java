package quorumbook.repl.workbook;

import java.time.InstantSource;
import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.learner.ClassroomLink;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Screen;

/** Creates a workbook's {@link ClassroomLink}, and loads the progress of the workbook's earlier starts into it. */
final class ClassroomSetup {
    private ClassroomSetup() {}

    static ClassroomLink link(
            CourseContent content, Optional<Journal> journal, ProgressSummary progressSummary, Screen screen) {
        ClassroomLink link = new ClassroomLink(
                journal.map(each -> each.sibling("classes.json")),
                screen,
                id -> LessonId.parse(id)
                        .filter(content.syllabus().lessons()::contains)
                        .isPresent(),
                InstantSource.system());
        for (LessonId id : content.syllabus().lessons()) {
            progressSummary
                    .lesson(id.toString())
                    .ifPresent(saved -> link.progress()
                            .restore(
                                    id,
                                    saved.status() == ProgressSummary.LessonStatus.PASSED,
                                    saved.tries() + progressSummary.failedCompilations(id.toString()),
                                    saved.hints()));
        }
        progressSummary
                .quizAnswers()
                .forEach(answer -> link.progress().answered(answer.lesson(), answer.question(), answer.option()));
        return link;
    }
}
