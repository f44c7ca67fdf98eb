package quorumbook.repl.grading.batch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Imports;
import quorumbook.repl.grading.imports.Scopes;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/**
 * Determines which assignment each download of submissions from a course site, such as Moodle, belongs to.
 *
 * @param scopes the exercises that each existing import of the grades folder counts for
 */
record AssignmentChoice(GradeRequest request, List<SiteDownload> downloads, Scopes scopes) {
    /** @throws GradeRequest.UnclearException if the teacher has to name the assignment */
    List<String> exercises(SiteDownload download) {
        if (request.assignments().isEmpty()) {
            return request.namedExercises();
        }
        List<Assignment> chosen = request.isNamedByTeacher() && downloads.size() == 1
                ? chooseAmongNamed(download)
                : detectAssignments(download);
        List<String> all =
                chosen.stream().flatMap(each -> each.exercises().stream()).toList();
        boolean isNamed = request.isNamedByTeacher() && !Collections.disjoint(all, request.namedExercises());
        return isNamed
                ? request.namedExercises().stream()
                        .filter(id ->
                                all.contains(id) || term().findByExercise(id).isEmpty())
                        .toList()
                : all;
    }

    /**
     * Chooses among the assignments that the teacher named. An assignment that already has another download is assumed to be named only for
     * export.
     */
    private List<Assignment> chooseAmongNamed(SiteDownload download) {
        List<Assignment> named = request.assignments();
        Optional<Assignment> exact = download.byExactName(term());
        if (exact.isPresent() && !named.contains(exact.get())) {
            throw unclearAssignmentError(Message.of(
                    "{0} looks like the download of {1}, which this command does not grade. If it is not, rename it after its assignment.",
                    download.path(), exact.get().name()));
        }
        List<Assignment> withWork = named.stream().filter(download::hasWorkFor).toList();
        if (exact.isPresent() || withWork.isEmpty()) {
            return exact.map(List::of).orElse(named);
        }
        Assignment last = download.byName(term()).filter(withWork::contains).orElse(withWork.get(withWork.size() - 1));
        return withWork.stream()
                .filter(each ->
                        each.equals(last) || (each.due().isBefore(last.due()) && !hasOtherDownload(each, download)))
                .toList();
    }

    private List<Assignment> detectAssignments(SiteDownload download) {
        Optional<Assignment> onlyAssignment = Optional.of(request.assignments().get(0))
                .filter(first -> request.assignments().size() == 1)
                .filter(first -> downloads.size() == 1
                        || downloads.stream()
                                .allMatch(each ->
                                        each.lastThatMostHaveWorkFor(term()).equals(Optional.of(first))));
        List<Assignment> candidates = request.isNamedByTeacher() ? term().assignments() : request.assignments();
        List<Assignment> earlierChoice = earlierAssignments(download);
        return download.byName(term())
                .map(List::of)
                .or(() -> Optional.of(earlierChoice)
                        .filter(any -> !earlierChoice.isEmpty() && !request.isNamedByTeacher()))
                .or(() -> onlyAssignment
                        .or(() -> download.byContent(candidates, term()))
                        .or(() -> nextAssignmentWithoutDownload(download))
                        .map(List::of))
                .orElseThrow(() -> unclearAssignmentError(
                        Message.of("It is not clear which assignment {0} was downloaded from.", download.path())));
    }

    /** Returns the first assignment without a download, if it is also the last assignment for which most uploads contain work. */
    private Optional<Assignment> nextAssignmentWithoutDownload(SiteDownload download) {
        return term().assignments().stream()
                .filter(each -> !hasOtherDownload(each, download))
                .findFirst()
                .filter(each -> request.assignments().contains(each))
                .filter(each -> download.lastThatMostHaveWorkFor(term()).equals(Optional.of(each)));
    }

    private List<Import> importsOfSameAssignment(SiteDownload download) {
        Set<String> participants = download.worksheets().values().stream()
                .flatMap(each -> each.participants().stream())
                .collect(Collectors.toSet());
        return scopes.imports().ofSameAssignment(Imports.ReadSubmissions.uploads(download.uploads()), participants);
    }

    private List<Assignment> earlierAssignments(SiteDownload download) {
        return term().findByExercise(importsOfSameAssignment(download).stream()
                .flatMap(each -> scopes.namedExercises(each).stream())
                .toList());
    }

    private boolean hasOtherDownload(Assignment assignment, SiteDownload download) {
        List<Import> same = importsOfSameAssignment(download);
        return scopes.imports().active().stream()
                .filter(each -> each.kind() == Import.Kind.DOWNLOAD || each.kind() == Import.Kind.EARLIER_RELEASE)
                .anyMatch(each -> !same.contains(each)
                        && !Collections.disjoint(scopes.namedExercises(each), assignment.exercises()));
    }

    /** Returns warnings about signs that the teacher meant another assignment. */
    List<String> warnings(SiteDownload download, List<String> exercises) {
        List<Assignment> chosen = term().findByExercise(exercises);
        if (chosen.isEmpty()) {
            return List.of();
        }
        Assignment last = chosen.get(chosen.size() - 1);
        List<String> warnings = new ArrayList<>();
        for (Assignment former : earlierAssignments(download)) {
            if (!chosen.contains(former) && !hasOtherDownload(former, download)) {
                warnings.add(Message.of(
                        "The uploads in {0} no longer count for {1}, which now has no download. If they are meant for both, give --assignment \"{1}\" --assignment \"{2}\".",
                        download.path(), former.name(), last.name()));
            }
        }
        download.byName(term())
                .or(() -> download.lastThatMostHaveWorkFor(term())
                        .filter(other -> other.due().isAfter(last.due())))
                .filter(other -> !chosen.contains(other))
                .ifPresent(other -> warnings.add(Message.of(
                        "{0} counts for {1}, but it looks like the download of {2}. If it is, give it again with --assignment \"{2}\".",
                        download.path(), last.name(), other.name())));
        return warnings;
    }

    private GradeRequest.UnclearException unclearAssignmentError(String why) {
        Map<List<Path>, Assignment> runs = new LinkedHashMap<>();
        for (SiteDownload each : downloads) {
            runs.put(
                    Stream.concat(Stream.of(each.path()), each.worksheets().keySet().stream())
                            .toList(),
                    each.byName(term())
                            .or(() -> each.lastThatMostHaveWorkFor(term()))
                            .orElse(request.assignments().get(0)));
        }
        return new GradeRequest.UnclearException(why, runs);
    }

    private Term term() {
        return request.term();
    }
}
