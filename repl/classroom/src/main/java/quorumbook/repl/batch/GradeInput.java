package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.grading.intake.Earlier;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Intakes;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Term;

/**
 * The submissions of a run, with what classrooms and the roster know about them.
 *
 * @param learners also those of earlier runs
 */
public record GradeInput(Intakes intakes, Learners learners, List<ClassRecords> classes, AssignedDownloads downloads) {

    static GradeInput read(GradeRequest request) throws IOException {
        Path out = request.out().toAbsolutePath().normalize();
        if (request.submissions().stream()
                .anyMatch(each -> each.toAbsolutePath().normalize().equals(out))) {
            throw new IllegalArgumentException("Results cannot go to " + request.out()
                    + ", where submissions are. Name another folder with --out.");
        }
        GradeInput found = find(request, request.wanted(), AssignedDownloads.NONE);
        if (found.intakes.learners().isEmpty()) {
            throw new IllegalArgumentException("There is no submission in "
                    + request.submissions().stream().map(Path::toString).collect(Collectors.joining(", "))
                    + ". Give a folder that holds a folder or a zip of each learner, or such submissions.");
        }
        if (found.intakes.learners().stream().noneMatch(Intake::isFromCourseSite)) {
            return found;
        }
        // Without the term, copies of earlier weeks would be stored as hand-ins.
        if (request.term().equals(Term.NONE)
                && !request.acceptsChanges()
                && LastRun.in(request, found.classes).term()) {
            throw new IllegalArgumentException(
                    "An earlier run had --term, and without it a download belongs to no assignment. Nothing is written. Add --term FILE --assignment NAME, or --accept-changes to go on without due times.");
        }
        AssignedDownloads downloads = AssignedDownloads.of(request, earlier(request));
        return downloads.all().isEmpty() ? found : find(request, request.wanted(), downloads);
    }

    private static Earlier earlier(GradeRequest request) throws IOException {
        return new Earlier(Store.learners(request.out()), Learners.in(request.out()));
    }

    static GradeInput find(GradeRequest request, List<String> wanted, AssignedDownloads downloads) throws IOException {
        List<Path> given = request.submissions();
        List<String> known = Intakes.knownIn(request.book());
        Earlier earlier = earlier(request);
        Intakes found = request.oneEach()
                ? Intakes.ofOneEach(given, wanted, known, earlier)
                : Intakes.of(given, wanted, known, earlier, downloads.scopes(wanted, request.term()));
        Set<Path> roots = new TreeSet<>();
        for (Path path : given) {
            ClassRecords.around(path).ifPresent(roots::add);
        }
        List<Intake> intakes = dated(found.learners(), request.roster());
        Learners learners = earlier.learners().with(intakes);
        List<String> remarks = new ArrayList<>(found.remarks());
        List<ClassRecords> classes = new ArrayList<>();
        for (Path root : roots) {
            ClassRecords records = ClassRecords.read(root, folder -> key(folder, found, earlier), remarks::add);
            intakes = records.complete(intakes);
            learners = learners.and(records.learners());
            classes.add(records);
            records.rows().stream()
                    .filter(row -> row.removed() && !records.keys(row).isEmpty())
                    .forEach(row ->
                            remarks.add(Message.of("{0} is removed from the class, and is not graded.", row.name())));
        }
        return new GradeInput(new Intakes(intakes, remarks, found.keys()), learners, classes, downloads);
    }

    /** A folder that is not part of this run has the key that an earlier run gave it. */
    private static Optional<String> key(Path folder, Intakes found, Earlier earlier) {
        return Optional.ofNullable(found.keys().get(folder))
                .or(() -> Optional.of(String.valueOf(folder.getFileName()))
                        .filter(name -> earlier.keys().contains(name)
                                && !found.keys().containsValue(name)
                                && Files.isDirectory(folder)));
    }

    /** The same submissions, after the roster may have changed. */
    GradeInput updatedFor(GradeRequest request) {
        return new GradeInput(
                new Intakes(dated(intakes.learners(), request.roster()), intakes.remarks(), intakes.keys()),
                learners.withStudents(Learners.in(request.out()).students()),
                classes,
                downloads);
    }

    static List<Intake> dated(List<Intake> found, Optional<Roster> roster) {
        return found.stream()
                .map(each -> roster.map(students -> students.dated(each)).orElse(each))
                .toList();
    }

    /** The people of this run, and those with these keys. */
    public People people(Collection<String> earlier, GradeRequest request) {
        Set<String> keys = new TreeSet<>(earlier);
        intakes.learners().forEach(each -> keys.add(each.learner()));
        Map<String, Identity> withoutWork = new HashMap<>();
        // Without a roster, only the classroom knows who else owes the assignments.
        if (request.roster().isEmpty() && !request.term().equals(Term.NONE)) {
            classes.forEach(each -> each.rowsWithoutWork().forEach(row -> withoutWork.put(row.key(), row.identity())));
            withoutWork.keySet().removeAll(keys);
            keys.addAll(withoutWork.keySet());
        }
        return People.of(learners.and(new Learners(withoutWork, Map.of())), keys, request.roster());
    }
}
