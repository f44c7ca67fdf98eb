package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.intake.Earlier;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.SiteDownload;
import quorumbook.repl.grading.term.Term;

/** The assignment of each course site's download in a run. Only that assignment's work is taken out of it. Empty without a term. */
record AssignedDownloads(List<Assigned> all) {
    static final AssignedDownloads NONE = new AssignedDownloads(List.of());

    record Assigned(SiteDownload download, Assignment assignment) {}

    /** @throws GradeRequest.UnclearException unless each download's assignment is clear, and one of them is to be graded */
    static AssignedDownloads of(GradeRequest request, Earlier earlier) {
        if (request.assignments().isEmpty()) {
            return NONE;
        }
        List<String> exercises = request.term().assignments().stream()
                .flatMap(each -> each.exercises().stream())
                .toList();
        List<SiteDownload> downloads = new ArrayList<>();
        for (Path path : request.submissions()) {
            List<Intake> uploads = Intakes.of(List.of(path), exercises, Intakes.knownIn(request.book()), earlier)
                    .learners();
            if (uploads.stream().anyMatch(Intake::isFromCourseSite)) {
                downloads.add(new SiteDownload(path, GradeInput.dated(uploads, request.roster())));
            }
        }
        // Several downloads may be those of several sections, or of several weeks.
        Optional<Assignment> first = Optional.of(request.assignments().get(0));
        boolean areForOneAssignment = request.assignments().size() == 1
                && (downloads.size() == 1
                        || downloads.stream()
                                .allMatch(each -> each.lastThatMostHaveWorkFor(request.term())
                                        .equals(first)));
        List<Assignment> candidates = request.asOf().isPresent()
                ? request.assignments()
                : request.term().assignments();
        List<Assigned> all = new ArrayList<>();
        for (SiteDownload each : downloads) {
            Optional<Assignment> found = each.byName(request.term())
                    .or(() -> areForOneAssignment ? first : each.byContent(candidates, request.term()));
            all.add(new Assigned(
                    each,
                    found.orElseThrow(() -> unclear(
                            Message.of("It is not clear which assignment {0} was downloaded from.", each.path()),
                            downloads,
                            request))));
        }
        if (all.stream().map(Assigned::assignment).noneMatch(request.assignments()::contains)) {
            throw unclear(
                    Message.of(
                            "{0} looks like the download of {1}, which this command does not grade. If it is not, rename it after its assignment.",
                            all.get(0).download().path(),
                            all.get(0).assignment().name()),
                    downloads,
                    request);
        }
        return new AssignedDownloads(all);
    }

    private static GradeRequest.UnclearException unclear(
            String why, List<SiteDownload> downloads, GradeRequest request) {
        Map<List<Path>, Assignment> runs = new LinkedHashMap<>();
        for (SiteDownload each : downloads) {
            runs.put(
                    List.of(each.path()),
                    each.byName(request.term())
                            .or(() -> each.lastThatMostHaveWorkFor(request.term()))
                            .orElse(request.assignments().get(0)));
        }
        return new GradeRequest.UnclearException(why, runs);
    }

    /** By the real path of each download, the exercises to take out of it. */
    Map<Path, List<String>> scopes(List<String> wanted, Term term) throws IOException {
        Map<Path, List<String>> scopes = new HashMap<>();
        for (Assigned each : all) {
            scopes.put(
                    each.download().path().toRealPath(),
                    wanted.stream()
                            .filter(id -> term.with(id).stream().allMatch(each.assignment()::equals))
                            .toList());
        }
        return scopes;
    }

    /** The downloads of the assignment that has this exercise. */
    Stream<SiteDownload> of(String exercise) {
        return all.stream()
                .filter(each -> each.assignment().exercises().contains(exercise))
                .map(Assigned::download);
    }

    /** Whether the learner is only in downloads of other assignments, which say nothing about this exercise. */
    boolean leaveOut(String learner, String exercise) {
        return all.stream().anyMatch(each -> each.download().has(learner))
                && of(exercise).noneMatch(each -> each.has(learner));
    }

    /** Names what was assumed, and earlier work that gets no points because it was only uploaded later. */
    List<String> remarks(GradeRequest request, BiPredicate<String, String> hasWorkOrMark, List<String> graded) {
        List<String> remarks = new ArrayList<>();
        for (Assigned each : all) {
            Path path = each.download().path();
            Assignment own = each.assignment();
            if (request.assignments().stream().anyMatch(other -> !other.name().equals(own.name()))) {
                remarks.add(Message.of(
                        "{0} counts as the download of {1}, and for no other assignment.", path, own.name()));
            }
            each.download()
                    .lastThatMostHaveWorkFor(request.term())
                    .filter(other -> other.due().isAfter(own.due()))
                    .ifPresent(other -> remarks.add(Message.of(
                            "Most uploads in {0} also have work for {1}. Make sure that it is the download of {2}.",
                            path, other.name(), own.name())));
            List<String> earlier = graded.stream()
                    .filter(id -> request.term()
                            .with(id)
                            .filter(other -> other.due().isBefore(own.due()))
                            .isPresent())
                    .toList();
            List<String> onlyCopies = each.download().uploads().stream()
                    .flatMap(upload -> earlier.stream()
                            .filter(id -> upload.exercises().get(id) instanceof Handed.Text
                                    && !hasWorkOrMark.test(upload.learner(), id))
                            .map(id -> upload.learner() + " (" + id + ")"))
                    .toList();
            if (!onlyCopies.isEmpty()) {
                remarks.add(Message.of(
                        "This earlier work was found only in the uploads for {0}, where it does not count: {1}. Grade a download of its own assignment that has it, or give it a mark.",
                        own.name(), Remarks.some(onlyCopies)));
            }
        }
        return remarks;
    }
}
