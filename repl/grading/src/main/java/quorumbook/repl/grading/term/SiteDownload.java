package quorumbook.repl.grading.term;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Spelling;
import quorumbook.repl.grading.roster.Student;

/**
 * A course site's download of one assignment. {@code /submit} writes every solved exercise, so its uploads also have work for others.
 *
 * @param uploads with the work for all assignments
 */
public record SiteDownload(Path path, List<Intake> uploads) {
    /** Such as {@code week-2} for {@code Week 2.zip}. */
    public Optional<Assignment> byName(Term term) {
        String name = Spelling.letters(String.valueOf(path.getFileName()).replaceFirst("(?i)\\.zip$", ""));
        return only(term.assignments(), each -> Spelling.letters(each.name()).equals(name));
    }

    /** The only one of these that it has work for, or else the one that most uploads have work for and were made in the period of. */
    public Optional<Assignment> byContent(List<Assignment> candidates, Term term) {
        return only(candidates, each -> uploadsWith(each, any -> true) > 0)
                .or(() -> only(candidates, each -> mostHave(each, arrival -> wasNextDue(each, arrival, term))));
    }

    /** Only a guess, because a class may work ahead. */
    public Optional<Assignment> lastThatMostHaveWorkFor(Term term) {
        return term.assignments().stream()
                .filter(each -> mostHave(each, any -> true))
                .reduce((earlier, later) -> later);
    }

    public boolean has(String learner) {
        return uploads.stream().anyMatch(each -> each.learner().equals(learner));
    }

    /** Moodle numbers the participants anew for each assignment. Other sites' uploads fit any worksheet. */
    public boolean fits(Roster worksheet) {
        Set<String> participants =
                worksheet.students().stream().map(Student::participant).collect(Collectors.toSet());
        return uploads.stream()
                .map(Intake::identity)
                .anyMatch(each -> each.site() != Identity.Site.MOODLE || participants.contains(each.id()));
    }

    private static boolean wasNextDue(Assignment assignment, Arrival arrival, Term term) {
        return arrival.in(assignment.due().getZone())
                .filter(time -> !time.isAfter(assignment.due()))
                .flatMap(time -> term.current(time.toInstant()))
                .equals(Optional.of(assignment));
    }

    private boolean mostHave(Assignment assignment, Predicate<Arrival> when) {
        return 2 * uploadsWith(assignment, when) > uploads.size();
    }

    private long uploadsWith(Assignment assignment, Predicate<Arrival> when) {
        return uploads.stream()
                .filter(upload -> upload.versions().stream()
                        .anyMatch(
                                each -> assignment.exercises().contains(each.exercise()) && when.test(each.arrival())))
                .count();
    }

    private static Optional<Assignment> only(List<Assignment> all, Predicate<Assignment> test) {
        List<Assignment> found = all.stream().filter(test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
