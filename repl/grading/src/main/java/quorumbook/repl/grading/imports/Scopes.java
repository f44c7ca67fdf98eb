package quorumbook.repl.grading.imports;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.term.Term;

/**
 * Determines the exercises for which each import is graded.
 *
 * @param term the teacher's assignments
 * @param course the ids of all exercises
 */
public record Scopes(Imports imports, Term term, List<String> course) {
    /** The exercises that the teacher named for the import. A lone Moodle worksheet uses the download that has the same participants. */
    public List<String> namedExercises(Import source) {
        Import owner = source.kind() == Kind.WORKSHEET
                ? source.worksheets().stream()
                        .findFirst()
                        .map(imports::worksheet)
                        .flatMap(this::downloadOf)
                        .orElse(source)
                : source;
        return owner.scope().exercisesIn(term);
    }

    public Optional<Import> downloadOf(Roster worksheet) {
        Set<String> participants = worksheet.participants();
        return imports.active().stream()
                .filter(each -> each.kind() == Kind.DOWNLOAD)
                // Prefer downloads that have a worksheet, because the numbers in a download itself may be ids of
                // groups.
                .sorted(Comparator.comparing(each -> each.worksheets().isEmpty()))
                .filter(each -> each.worksheets().isEmpty()
                        ? hasUploadOfParticipant(each, worksheet)
                        : !Collections.disjoint(imports.participants(each), participants))
                .findFirst();
    }

    /**
     * Whether an upload has both the number and the name of a participant. This is false for a worksheet with groups, because the same
     * groups appear in every assignment.
     */
    private boolean hasUploadOfParticipant(Import download, Roster worksheet) {
        Function<Identity, List<Student>> authors = worksheet.authors();
        return !worksheet.hasGroups()
                && imports.uploads(download).stream()
                        .map(Submitted::identity)
                        .anyMatch(
                                upload -> authors.apply(upload).stream().anyMatch(each -> each.mayBeAuthorOf(upload)));
    }

    /**
     * The exercises for which the import is graded. If there are assignments, a download with no named exercise is graded for nothing,
     * because it has copies of earlier weeks' work.
     */
    public List<String> gradedExercises(Import source) {
        List<String> named = source.scope().exercisesIn(term);
        return switch (source.kind()) {
            case WORKSHEET -> List.of();
            case FOLDER, CLASSROOM -> named.isEmpty() ? course : named;
            case DOWNLOAD ->
                named.isEmpty() && term.equals(Term.NONE)
                        ? course
                        : Stream.concat(
                                        named.stream(),
                                        source.scope().earlier().stream().filter(id -> !hasOwnDownload(id, source)))
                                .toList();
            case EARLIER_RELEASE ->
                imports.uploads(source).stream()
                        .flatMap(each ->
                                Stream.concat(each.texts().keySet().stream(), each.problems().keySet().stream()))
                        .distinct()
                        .toList();
        };
    }

    /** Whether a download of mostly the same learners (so not of another class section) was imported for that exercise. */
    private boolean hasOwnDownload(String exercise, Import source) {
        Set<String> keys = imports.uploads(source).stream().map(Submitted::key).collect(Collectors.toSet());
        long shared = imports.active().stream()
                .filter(each -> each.kind() == Kind.DOWNLOAD
                        && each.scope().exercisesIn(term).contains(exercise))
                .flatMap(each -> imports.uploads(each).stream().map(Submitted::key))
                .distinct()
                .filter(keys::contains)
                .count();
        return 2 * shared >= keys.size();
    }

    /** All exercises that the teacher has named for any import. They stay in the report even if no learner has handed them in. */
    public List<String> allNamedExercises() {
        return imports.active().stream()
                .filter(each -> !each.scope().exercises().isEmpty())
                .flatMap(each ->
                        (each.kind() == Kind.EARLIER_RELEASE ? namedExercises(each) : gradedExercises(each)).stream())
                .distinct()
                .toList();
    }
}
