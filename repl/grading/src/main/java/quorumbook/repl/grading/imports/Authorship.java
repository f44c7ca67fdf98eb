package quorumbook.repl.grading.imports;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.roster.Student;

/**
 * One author's part in an upload.
 *
 * @param student empty unless one of Moodle's worksheets has them
 * @param isDraft whether they had not submitted it when it was downloaded
 * @param times the one in the worksheet that was last given with the download, and then those in its other worksheets
 */
record Authorship(
        Import source, Submitted upload, String key, Optional<Student> student, boolean isDraft, List<Arrival> times) {
    /** Where only the upload itself says anything about its author. */
    static Authorship of(Import source, Submitted upload, String key, Optional<Student> student) {
        return new Authorship(source, upload, key, student, false, List.of());
    }

    boolean isAnonymous() {
        return student.map(Student::isAnonymous).orElse(upload.identity().hidesName());
    }

    private Arrival time() {
        return times.stream().findFirst().orElse(upload.upload().arrival());
    }

    private Optional<Arrival> otherTime() {
        return times.stream()
                .skip(1)
                .filter(each -> !each.equals(Arrival.UNKNOWN))
                .findFirst();
    }

    /**
     * If two different uploads get the same time, one of them was given with the other's worksheet. It then takes its time from another
     * worksheet that it was given with. If both have one, the earlier import does.
     *
     * @param all the learner's parts in any upload
     */
    Arrival arrival(List<Authorship> all) {
        boolean givesWay = withSameTime(all)
                .anyMatch(other -> other.otherTime().isEmpty() || other.source.number() > source.number());
        return otherTime().filter(any -> givesWay).orElse(time());
    }

    boolean hasDoubtfulTime(List<Authorship> all) {
        return otherTime().isEmpty()
                && withSameTime(all).anyMatch(other -> other.otherTime().isEmpty());
    }

    private Stream<Authorship> withSameTime(List<Authorship> all) {
        return all.stream()
                .filter(any -> !times.isEmpty() && !time().equals(Arrival.UNKNOWN))
                .filter(other -> other.upload.upload().equals(upload.upload())
                        && other.time().equals(time()))
                .filter(other -> !other.upload.fingerprint().equals(upload.fingerprint()));
    }
}
