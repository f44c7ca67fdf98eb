package quorumbook.repl.grading.batch;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.imports.HandIn;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Import.Kind;
import quorumbook.repl.grading.imports.Imports;
import quorumbook.repl.grading.imports.MoodleAssignment;
import quorumbook.repl.grading.imports.Scopes;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Deadlines;
import quorumbook.repl.grading.term.Term;

/**
 * Creates the notices for the teacher about problems with the imports. Each notice says what to do next.
 *
 * @param exercises the exercises of this run. Notices that the teacher may never resolve are limited to these exercises, so that the
 *     notices are not repeated every week.
 */
record ImportNotices(GradeClass gradeClass, List<String> exercises) {
    List<String> all() {
        List<String> notices = new ArrayList<>();
        for (Import each : gradeClass.work().imports().active()) {
            if (each.kind() == Kind.DOWNLOAD
                    && gradeClass.work().scopes().gradedExercises(each).isEmpty()) {
                notices.add(Message.of(
                        "Import {0}, {1}, counts for no assignment. Give it again with --assignment, or add --withdraw {0}.",
                        each.number(), each.name()));
            }
            Stream.of(
                            workRemovedFromFolder(each),
                            folderGivenTwiceNotice(each),
                            earlierReleaseNotice(each),
                            missingDownloadNotice(each))
                    .flatMap(Optional::stream)
                    .forEach(notices::add);
        }
        notices.addAll(uncountedWorkNotices());
        Stream.of(
                        unmatchedInMoodle(),
                        possibleDuplicates(),
                        missingUploadTimeNotice(),
                        ambiguousTimesNotice(),
                        hiddenAuthorsNotice())
                .flatMap(Optional::stream)
                .forEach(notices::add);
        for (MoodleAssignment moodleAssignment : gradeClass.work().moodleAssignments()) {
            if (!Collections.disjoint(moodleAssignment.exercises(), exercises)) {
                Stream.of(missingUploadNotice(moodleAssignment), latenessMismatchNotice(moodleAssignment))
                        .flatMap(Optional::stream)
                        .forEach(notices::add);
            }
        }
        return notices;
    }

    private Optional<String> workRemovedFromFolder(Import earlier) {
        Imports imports = gradeClass.work().imports();
        Term term = gradeClass.request().term();
        return gradeClass.addedImports().stream()
                .filter(later -> later.kind() == Kind.FOLDER && later.number() != earlier.number())
                .filter(later -> earlier.kind() == Kind.FOLDER && imports.isOfSameFolder(earlier, later, term))
                .findFirst()
                .map(later -> Message.of(
                        "{0} no longer has all work of {1}, which still counts from import {2}. To remove it, add --withdraw {2}.",
                        later.name(),
                        Remarks.joinAbbreviated(imports.learnersWithWorkOnlyIn(earlier, later, term)),
                        earlier.number()));
    }

    /**
     * Warns of a folder that was given for a second assignment, if its first assignment has another folder too. The first import stays,
     * since one folder may hold the whole term.
     */
    private Optional<String> folderGivenTwiceNotice(Import earlier) {
        Scopes scopes = gradeClass.work().scopes();
        List<Import> folders = scopes.imports().active().stream()
                .filter(each -> each.kind() == Kind.FOLDER)
                .toList();
        Predicate<Import> sharesExercises =
                other -> !Collections.disjoint(scopes.namedExercises(other), scopes.namedExercises(earlier));
        boolean isGivenAgain = folders.contains(earlier)
                && gradeClass.addedImports().stream()
                        .anyMatch(later -> later.content().equals(earlier.content()) && !sharesExercises.test(later));
        boolean hasOwnFolder = folders.stream()
                .anyMatch(other -> !other.paths().equals(earlier.paths()) && sharesExercises.test(other));
        return isGivenAgain && hasOwnFolder
                ? Optional.of(Message.of(
                        "{0} also counts for {1}, which has another folder too. If that was a mistake, add --withdraw {2}.",
                        earlier.name(), new ImportList(gradeClass).subject(earlier), earlier.number()))
                : Optional.empty();
    }

    private Optional<String> missingDownloadNotice(Import worksheet) {
        boolean lacksDownload = worksheet.kind() == Kind.WORKSHEET
                && gradeClass.isAdded(worksheet)
                && !gradeClass.work().scopes().namedExercises(worksheet).stream()
                        .allMatch(gradeClass.handIns()::has);
        return lacksDownload
                ? Optional.of(
                        Message.of("{0} has no submissions yet. Give its download together with it.", worksheet.name()))
                : Optional.empty();
    }

    private Optional<String> unmatchedInMoodle() {
        Set<String> unmatched =
                gradeClass.matching().map(each -> each.unmatched().keySet()).orElse(Set.of());
        List<String> graded = gradeClass.work().handIns().stream()
                .filter(each -> unmatched.contains(each.learner())
                        && each.upload().identity().site() == Identity.Site.MOODLE)
                .map(HandIn::exercise)
                .toList();
        return joinNames(ImportList.names(
                        graded.stream().distinct().toList(),
                        gradeClass.request().term())
                        .stream())
                .map(weeks -> Message.of(
                        "Some uploads for {0} fit no student, or several. Give that download again with its grading worksheet, which says whose they are.",
                        weeks));
    }

    private Optional<String> possibleDuplicates() {
        return joinNames(gradeClass.work().participants().possiblyDuplicatedNames().stream())
                .map(names -> Message.of(
                        "These names have two rows with different addresses or ids: {0}. If that is one student, run grade with a new worksheet of an earlier week, or a new roster.",
                        names));
    }

    /** Warns of work stored by Quorumbook 1.11.0 or older, which may have stored another week's upload or a wrong time. */
    private Optional<String> earlierReleaseNotice(Import earlier) {
        if (earlier.kind() != Kind.EARLIER_RELEASE) {
            return Optional.empty();
        }
        List<String> downloaded = gradeClass.downloadedExercises();
        Stream<HandIn> doubtful = gradeClass
                .handIns()
                .candidates()
                .filter(each -> each.source().equals(earlier) && downloaded.contains(each.exercise()))
                .filter(each -> each.upload().identity().site().isCourseSite());
        return describeHandIns(doubtful)
                .map(names -> Message.of(
                        "An earlier release has stored work that this download does not have: {0}. If it came with another week's download, add --withdraw {1}. Marks are kept.",
                        names, earlier.number()));
    }

    private List<String> uncountedWorkNotices() {
        Map<Boolean, List<HandIn>> isDraft = gradeClass.uncountedHandIns().stream()
                .filter(each -> gradeClass.isUnmarked(each)
                        && each.upload().identity().site().isCourseSite())
                .filter(each -> gradeClass.work().isDraft(each)
                        || exercises.contains(each.exercise())
                        || gradeClass.isAdded(each.source()))
                .collect(Collectors.partitioningBy(gradeClass.work()::isDraft));
        return Stream.of(
                        describeHandIns(isDraft.getOrDefault(true, List.of()).stream())
                                .map(names -> Message.of(
                                        "Moodle has only a draft of this work, which was not submitted: {0}. Read it with --web, and give it points or a 0.",
                                        names)),
                        describeHandIns(isDraft.getOrDefault(false, List.of()).stream())
                                .map(names -> Message.of(
                                        "This work arrived only in another assignment's upload, where it does not count: {0}. Read it with --web, and give it points or a 0.",
                                        names)))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> missingUploadTimeNotice() {
        Stream<HandIn> undated = gradeClass
                .handIns()
                .candidates()
                .filter(each -> each.isUndated() && each.upload().identity().site() == Identity.Site.MOODLE)
                .filter(each -> exercises.contains(each.exercise())
                        && gradeClass
                                .request()
                                .term()
                                .findByExercise(each.exercise())
                                .isPresent());
        return joinNames(undated.map(each -> name(each.learner())))
                .map(names -> Message.of(
                        "No grading worksheet has the time of the uploads of {0}, so they count as punctual. Give the download again with a new worksheet.",
                        names));
    }

    private Optional<String> ambiguousTimesNotice() {
        return joinNames(gradeClass.work().learnersWithAmbiguousTimes().stream().map(this::name))
                .map(names -> Message.of(
                        "Two different uploads of {0} have the same time, so a worksheet is older or newer than its download. Give each download again with its own worksheet.",
                        names));
    }

    private Optional<String> hiddenAuthorsNotice() {
        return gradeClass.work().handIns().stream()
                .filter(each -> each.upload().identity().site() == Identity.Site.CANVAS
                        && each.upload().identity().hidesName())
                .filter(each -> each.learner().equals(each.upload().key()))
                .findFirst()
                .map(each -> Message.of(
                        "Canvas hides the authors in import {0}, so its points cannot be exported. Post the assignment's grades in Canvas, download it again, and grade that. Marks are kept.",
                        each.source().number()));
    }

    private Optional<String> missingUploadNotice(MoodleAssignment moodleAssignment) {
        Set<List<Object>> downloaded = gradeClass.work().handIns().stream()
                .filter(each -> moodleAssignment.exercises().contains(each.exercise()))
                .flatMap(each -> gradeClass.people().owner(each.learner()).stream()
                        .map(person -> List.<Object>of(person.key(), each.arrival())))
                .collect(Collectors.toSet());
        Stream<String> names = moodleAssignment.rows().values().stream()
                .filter(row -> !moodleAssignment.recipients().isEmpty()
                        && !row.submittedAt().equals(Arrival.UNKNOWN))
                .flatMap(row -> gradeClass.person(row).stream()
                        .filter(person -> !downloaded.contains(List.of(person.key(), row.submittedAt()))))
                .map(Person::name);
        return joinNames(names)
                .map(all -> Message.of(
                        "The worksheet has an upload of {0} that no download has. Download the submissions and the worksheet again, and grade both.",
                        all));
    }

    /**
     * Reports lateness that differs from Moodle's. Two expected differences are skipped: Moodle does not know the extensions in the term's
     * file, and it counts the seconds of the due minute as late.
     */
    private Optional<String> latenessMismatchNotice(MoodleAssignment moodleAssignment) {
        List<Assignment> assignments = gradeClass.request().term().findByExercise(moodleAssignment.exercises());
        if (assignments.size() != 1 || assignments.get(0).late().percent() == 0) {
            return Optional.empty();
        }
        Assignment assignment = assignments.get(0);
        Deadlines deadlines = gradeClass.handIns().deadlines();
        List<String> names = new ArrayList<>();
        for (MoodleRow row : moodleAssignment.rows().values()) {
            Optional<ZonedDateTime> time = row.submittedAt().in(assignment.due().getZone());
            Optional<Person> person =
                    gradeClass.person(row).filter(each -> !deadlines.hasExtensionInTermFile(each, assignment));
            if (time.isPresent()
                    && person.isPresent()
                    && !row.cells().cell(Column.STATUS).isEmpty()) {
                String key = person.get().key();
                long daysLate = deadlines.daysLate(key, assignment.exercises().get(0), row.submittedAt());
                if (daysLate != row.daysLate() && !time.get().isEqual(deadlines.due(key, assignment))) {
                    names.add(Message.of(
                            "{0} (days late: {1} here, {2} in Moodle)",
                            person.get().name(), daysLate, row.daysLate()));
                }
            }
        }
        return joinNames(names.stream())
                .map(all -> Message.of(
                        "Lateness differs from Moodle's for {0}. Check that {1} is due at the same time there, and that your profile has the time zone {2}. Then grade the download with a new worksheet.",
                        all, assignment.name(), assignment.due().getZone().getId()));
    }

    private Optional<String> describeHandIns(Stream<HandIn> handIns) {
        return joinNames(handIns.map(each -> Texts.of("{0} ({1})", name(each.learner()), each.exercise())));
    }

    private String name(String learner) {
        return gradeClass.people().owner(learner).map(Person::name).orElse(learner);
    }

    private static Optional<String> joinNames(Stream<String> names) {
        return Optional.of(names.distinct().sorted().toList())
                .filter(all -> !all.isEmpty())
                .map(Remarks::joinAbbreviated);
    }
}
