package quorumbook.repl.grading.batch;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.SubmittedAnswer;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Spelling;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/**
 * A course site's download of one assignment. {@code /submit} writes every solved exercise, so uploads also have work for other
 * assignments.
 *
 * @param uploads the uploads, with their work for all assignments
 * @param worksheets the command's worksheets that belong to the same assignment in Moodle
 */
record SiteDownload(Path path, List<Intake> uploads, Map<Path, Roster> worksheets) {
    /** Such as {@code DS101-Week 1-77 (1).zip}, where 77 is Moodle's id of the assignment, and the browser has added the 1. */
    private static final Pattern MOODLE_NAME =
            Pattern.compile("(?s)(?<course>[^-]+)-(?<title>.+)-(?<id>\\d+)(?: ?\\(\\d+\\))?(?:\\.\\w+)?");

    static SiteDownload of(Path path, List<Intake> uploads, Map<Path, Roster> worksheets) {
        Map<Path, Roster> matchingWorksheets = new LinkedHashMap<>(worksheets);
        matchingWorksheets
                .entrySet()
                .removeIf(each -> areOfTwoAssignments(path, each.getKey())
                        || uploads.stream()
                                .map(Intake::identity)
                                .map(each.getValue().authors())
                                .allMatch(List::isEmpty));
        return new SiteDownload(path, uploads, matchingWorksheets);
    }

    /**
     * Compares the assignment ids in the file names. For group work nothing else can distinguish two assignments, because the groups are
     * the same in each assignment, and group ids look like participant numbers.
     */
    private static boolean areOfTwoAssignments(Path download, Path worksheet) {
        Matcher zip = MOODLE_NAME.matcher(String.valueOf(download.getFileName()));
        Matcher csv =
                MOODLE_NAME.matcher(String.valueOf(worksheet.getFileName()).replaceFirst("^\\p{L}+-", ""));
        return zip.matches()
                && csv.matches()
                && zip.group("course").equals(csv.group("course"))
                && !zip.group("id").equals(csv.group("id"));
    }

    boolean isFromMoodle() {
        return uploads.stream().anyMatch(each -> each.identity().site() == Identity.Site.MOODLE);
    }

    /** Finds the assignment whose name equals the file's, such as {@code week-2} for {@code Week 2.zip}. */
    Optional<Assignment> byExactName(Term term) {
        String name = Spelling.letters(String.valueOf(path.getFileName()).replaceFirst("(?i)\\.zip$", ""));
        return onlyMatch(
                term.assignments(), each -> Spelling.letters(each.name()).equals(name));
    }

    Optional<Assignment> byName(Term term) {
        return byExactName(term)
                .or(() -> Stream.concat(Stream.of(path), worksheets.keySet().stream())
                        .flatMap(each -> mentionedIn(each, term).stream())
                        .findFirst());
    }

    /** Finds the assignment that is mentioned in the file name that Moodle has given a download or a worksheet. */
    static Optional<Assignment> mentionedIn(Path file, Term term) {
        Matcher name = MOODLE_NAME.matcher(String.valueOf(file.getFileName()));
        List<String> parts = Spelling.parts(name.matches() ? name.group("title") : "");
        return onlyMatch(
                term.assignments(), each -> Collections.indexOfSubList(parts, Spelling.parts(each.name())) >= 0);
    }

    /**
     * Returns the only candidate that the download has work for. Otherwise returns the only candidate that most uploads have work for,
     * counting only the uploads that were made while that candidate was the next assignment due.
     */
    Optional<Assignment> byContent(List<Assignment> candidates, Term term) {
        List<Function<Identity, List<Student>>> authors =
                worksheets.values().stream().map(Roster::authors).toList();
        Function<Intake, Arrival> arrival = upload -> authors.stream()
                .flatMap(each -> each.apply(upload.identity()).stream())
                .map(row -> row.time(Column.SUBMISSION_MODIFIED))
                .findFirst()
                .orElse(upload.upload().arrival());
        return onlyMatch(candidates, this::hasWorkFor)
                .or(() -> onlyMatch(
                        candidates,
                        each -> mostUploadsHaveWorkFor(each, upload -> wasNextDue(each, arrival.apply(upload), term))));
    }

    boolean hasWorkFor(Assignment assignment) {
        return uploads.stream().anyMatch(upload -> hasWorkFor(assignment, upload));
    }

    /** This is only a guess at the download's assignment, because a class may work ahead. */
    Optional<Assignment> lastThatMostHaveWorkFor(Term term) {
        return term.assignments().stream()
                .filter(each -> mostUploadsHaveWorkFor(each, any -> true))
                .reduce((earlier, later) -> later);
    }

    private static boolean wasNextDue(Assignment assignment, Arrival arrival, Term term) {
        return arrival.in(assignment.due().getZone())
                .filter(time -> !time.isAfter(assignment.due()))
                .flatMap(time -> term.current(time.toInstant()))
                .equals(Optional.of(assignment));
    }

    private boolean mostUploadsHaveWorkFor(Assignment assignment, Predicate<Intake> uploadFilter) {
        return 2
                        * uploads.stream()
                                .filter(each -> hasWorkFor(assignment, each) && uploadFilter.test(each))
                                .count()
                > uploads.size();
    }

    private static boolean hasWorkFor(Assignment assignment, Intake upload) {
        return assignment.exercises().stream()
                .anyMatch(id -> upload.exercises().get(id) instanceof SubmittedAnswer.Text);
    }

    private static Optional<Assignment> onlyMatch(List<Assignment> all, Predicate<Assignment> test) {
        List<Assignment> found = all.stream().filter(test).toList();
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
}
