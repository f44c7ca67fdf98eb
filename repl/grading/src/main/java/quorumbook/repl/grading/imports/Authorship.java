package quorumbook.repl.grading.imports;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.roster.Student;

/**
 * Links an upload to one of its authors. A group's upload has several authors.
 *
 * @param student empty unless one of Moodle's grading worksheets (a CSV export) lists the author
 * @param isDraft whether the author had not yet submitted the upload when the teacher downloaded it
 * @param times the submission times in the worksheets that were imported with the download, the last imported worksheet first
 */
record Authorship(
        Import source, Submitted upload, String key, Optional<Student> student, boolean isDraft, List<Arrival> times) {
    /** For an upload about which no worksheet gives a draft status or a submission time. */
    static Authorship of(Import source, Submitted upload, String key, Optional<Student> student) {
        return new Authorship(source, upload, key, student, false, List.of());
    }

    boolean isAnonymous() {
        return student.map(Student::isAnonymous).orElse(upload.identity().hidesName());
    }

    private Arrival time() {
        return times.stream().findFirst().orElse(upload.upload().arrival());
    }

    private Optional<Arrival> timeInOtherWorksheet() {
        return times.stream()
                .skip(1)
                .filter(each -> !each.equals(Arrival.UNKNOWN))
                .findFirst();
    }

    /**
     * The upload's submission time. If two different uploads get the same time, one of them was imported with the wrong worksheet. The
     * upload that has a second worksheet then uses that worksheet's time. If both uploads have a second worksheet, only the earlier import
     * uses it.
     *
     * @param learnerAuthorships the learner's authorships of all uploads
     */
    Arrival arrival(List<Authorship> learnerAuthorships) {
        boolean usesOtherWorksheet = withSameTime(learnerAuthorships)
                .anyMatch(other -> other.timeInOtherWorksheet().isEmpty() || other.source.number() > source.number());
        return timeInOtherWorksheet().filter(any -> usesOtherWorksheet).orElse(time());
    }

    boolean hasAmbiguousTime(List<Authorship> learnerAuthorships) {
        return timeInOtherWorksheet().isEmpty()
                && withSameTime(learnerAuthorships)
                        .anyMatch(other -> other.timeInOtherWorksheet().isEmpty());
    }

    private Stream<Authorship> withSameTime(List<Authorship> learnerAuthorships) {
        return learnerAuthorships.stream()
                .filter(any -> !times.isEmpty() && !time().equals(Arrival.UNKNOWN))
                .filter(other -> other.upload.upload().equals(upload.upload())
                        && other.time().equals(time()))
                .filter(other -> !other.upload.fingerprint().equals(upload.fingerprint()));
    }
}
