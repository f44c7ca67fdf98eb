package quorumbook.repl.batch;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Deadlines;
import quorumbook.repl.grading.term.SiteDownload;

/** Chooses the grades that go into a course site's files, where students see them at once. */
record SiteSelection(GradeRequest request, AssignedDownloads downloads, Deadlines deadlines) {
    /** One that is not due is left out, unless it has a download or is the only one. */
    List<Assignment> assignments() {
        List<Assignment> wanted = request.assignments();
        Optional<Roster> worksheet = request.roster().filter(Roster::isMoodleWorksheet);
        if (worksheet.isPresent() && !downloads.all().isEmpty()) {
            return wanted.stream()
                    .filter(each -> downloadsOf(each).anyMatch(download -> download.fits(worksheet.get())))
                    .toList();
        }
        List<Assignment> due = wanted.stream()
                .filter(each ->
                        request.isDue(each.due()) || downloadsOf(each).findAny().isPresent())
                .toList();
        return due.isEmpty() ? wanted : due;
    }

    private Stream<SiteDownload> downloadsOf(Assignment assignment) {
        return assignment.exercises().stream().flatMap(downloads::of);
    }

    /** Present if the roster is Moodle's grading worksheet, and it is not clear which assignment's grade belongs into it. */
    Optional<IllegalArgumentException> worksheetProblem() {
        List<Assignment> candidates = assignments();
        if (request.roster().filter(Roster::isMoodleWorksheet).isEmpty()
                || request.assignments().isEmpty()
                || candidates.size() == 1) {
            return Optional.empty();
        }
        return Optional.of(
                candidates.isEmpty()
                        ? new GradeRequest.InvalidException(
                                "The grading worksheet and the download are of different assignments, because their participants' numbers differ. Give this assignment's worksheet as --roster.")
                        : new GradeRequest.UnclearException(
                                "A grading worksheet takes the grade of one assignment, and it is not clear which.",
                                Map.of(request.submissions(), candidates.get(candidates.size() - 1))));
    }

    /** The exercises of the assignments that this learner has not completed, and still has time for. */
    List<String> unfinished(Entry entry) {
        return request.assignments().stream()
                .filter(each -> !request.isDue(deadlines.due(entry.key(), each)))
                .map(Assignment::exercises)
                .filter(ids -> entry.of(ids)
                        .anyMatch(each -> each.result().nothingHandedIn() && !each.is(Adjustment.Flag.OVERRIDDEN)))
                .flatMap(List::stream)
                .toList();
    }
}
