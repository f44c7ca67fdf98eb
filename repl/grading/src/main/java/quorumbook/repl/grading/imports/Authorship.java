package quorumbook.repl.grading.imports;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.Student;

/**
 * Links an upload to one of its authors. A group's upload has several authors.
 *
 * @param student empty unless one of Moodle's grading worksheets (a CSV export) lists the author
 * @param rows what Moodle's worksheets say about this upload. A worksheet may be older or newer than its download, so they can disagree.
 * @param doubts the open questions about whether the upload is this author's
 */
record Authorship(
        Import source,
        Submitted upload,
        String key,
        Identity identity,
        Optional<Student> student,
        List<MoodleRow> rows,
        List<Question> doubts) {
    /** For an upload about which no worksheet says anything. */
    static Authorship of(Import source, Submitted upload, String key, Optional<Student> student) {
        return new Authorship(source, upload, key, upload.identity(), student, List.of(), List.of());
    }

    Authorship with(String newKey, List<Question> questions) {
        return new Authorship(source, upload, newKey, identity, student, rows, questions);
    }

    boolean isAnonymous() {
        return student.map(Student::isAnonymous).orElse(identity.hidesName());
    }

    /** Whether the author had not submitted the upload when the teacher downloaded it. */
    boolean isDraft() {
        return !rows.isEmpty() && rows.stream().allMatch(MoodleRow::isDraft);
    }

    private List<MoodleRow> datedRows() {
        return rows.stream()
                .filter(row -> row.isDraft() == isDraft() && !row.submittedAt().equals(Arrival.UNKNOWN))
                .toList();
    }

    /**
     * The times at which a Moodle upload may have been handed in. A time is not possible if it is the only time of a different upload.
     *
     * @param learnerAuthorships the learner's authorships of all uploads
     * @param due of the import's assignment, against which the worksheet's status is checked
     */
    List<Arrival> times(List<Authorship> learnerAuthorships, Optional<ZonedDateTime> due) {
        List<Arrival> times = datedRows().stream()
                .filter(row -> learnerAuthorships.stream().noneMatch(other -> other.excludes(this, row.submittedAt())))
                .flatMap(row -> Stream.concat(Stream.of(row.submittedAt()), due.flatMap(row::timeByStatus).stream()))
                .distinct()
                .toList();
        return times.isEmpty() ? List.of(Arrival.UNKNOWN) : times;
    }

    private boolean excludes(Authorship other, Arrival time) {
        boolean isAsCertain =
                !source.worksheets().isEmpty() || other.source.worksheets().isEmpty();
        return isAsCertain
                && upload.upload().equals(other.upload.upload())
                && !upload.fingerprint().equals(other.upload.fingerprint())
                && datedRows().stream()
                        .map(MoodleRow::submittedAt)
                        .distinct()
                        .toList()
                        .equals(List.of(time));
    }
}
