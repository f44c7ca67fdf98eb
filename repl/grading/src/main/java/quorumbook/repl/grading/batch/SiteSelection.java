package quorumbook.repl.grading.batch;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Deadlines;

/**
 * Chooses the grades that go into a course site's files, where students see them at once.
 *
 * @param downloadedExercises the exercises of this command's downloads and worksheets
 */
record SiteSelection(GradeRequest request, List<String> downloadedExercises, Deadlines deadlines) {
    /** The assignments to export: those that are due or have a download. If there are none, all requested assignments. */
    List<Assignment> assignments() {
        List<Assignment> wanted = request.assignments();
        List<Assignment> due = request.term().assignments().stream()
                .filter(each -> (wanted.contains(each) && request.isDue(each, each.due()))
                        || !Collections.disjoint(each.exercises(), downloadedExercises))
                .toList();
        return due.isEmpty() ? wanted : due;
    }

    /** The exercises of the assignments that this learner has not completed, and still has time for. */
    List<String> unfinishedExercises(Entry entry) {
        return request.term().assignments().stream()
                .filter(each -> !request.isDue(each, deadlines.due(entry.key(), each)))
                .map(Assignment::exercises)
                .filter(ids -> entry.resultsFor(ids)
                        .anyMatch(each -> each.result().nothingHandedIn() && !each.is(Adjustment.Flag.OVERRIDDEN)))
                .flatMap(List::stream)
                .toList();
    }

    /** Whether Moodle had no upload of this student when these exercises were due. Without {@code --term}, Moodle's due time applies. */
    boolean isOverdue(MoodleRow row, Entry entry, List<String> exercises) {
        Optional<Instant> due = request.term().findByExercise(exercises).stream()
                .map(each -> deadlines.due(entry.key(), each).toInstant())
                .max(Comparator.naturalOrder());
        return due.stream().allMatch(request.now()::isAfter) && row.isMissingAfter(due.orElse(Instant.MIN));
    }
}
