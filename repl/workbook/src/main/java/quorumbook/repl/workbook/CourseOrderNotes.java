package quorumbook.repl.workbook;

import java.util.List;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/**
 * Notes for a learner whose progress does not follow the syllabus, because lessons were added or reordered after they began. {@code /next}
 * always opens the next lesson of the syllabus, so without these notes they would miss some lessons and repeat others.
 */
record CourseOrderNotes(Syllabus syllabus, ProgressSummary progress) {
    /** Lists the earlier lessons of the track that were never opened. To avoid repetition, the page is empty unless a chapter ends here. */
    Page onLeaving(LessonId id) {
        String missed = syllabus.tracks().stream()
                .filter(track -> track.chapters().stream().anyMatch(chapter -> endsWith(chapter, id)))
                .flatMap(track -> track.lessons().stream().takeWhile(each -> !each.equals(id)))
                .filter(each -> progress.lesson(each.toString()).isEmpty())
                .map(syllabus::shortName)
                .collect(Collectors.joining(", "));
        return missed.isEmpty()
                ? Page.empty()
                : note(Texts.of("Earlier lessons that you have not opened yet: {0}. /goto NAME opens one.", missed));
    }

    Page onEntering(LessonId id) {
        return progress.isSolved(id)
                ? note("You have already solved this exercise. /skip moves on, and it stays solved.")
                : Page.empty();
    }

    private static boolean endsWith(Syllabus.Chapter chapter, LessonId id) {
        List<LessonId> lessons = chapter.lessons();
        return lessons.get(lessons.size() - 1).equals(id);
    }

    private static Page note(String text) {
        return Page.builder().line(Span.plain(text)).gap().build();
    }
}
