package quorumbook.repl.classroom.view;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.room.ClassRow;
import quorumbook.repl.classroom.room.TermFiles;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.Student;

/**
 * Compares the class with the roster, and lists the rows (one per learner on the teacher's page) that need the teacher's decision.
 *
 * @param notJoined the students who have not joined; empty without a roster
 * @param problems mistakes in the teacher's files
 */
public record Enrolment(
        Optional<List<String>> notJoined, List<UnclearRow> unclearRows, List<String> problems, boolean joiningClosed) {
    public static final Enrolment NONE = new Enrolment(Optional.empty(), List.of(), List.of(), false);

    public record UnclearRow(int learner, String name, String reason) {}

    public static Enrolment of(List<ClassRow> rows, TermFiles.Applied files, boolean joiningClosed) {
        Optional<Matching> matching = files.people().matching();
        List<UnclearRow> unclearRows = rows.stream()
                .filter(row -> !row.removed())
                .flatMap(row -> reason(row, matching).map(why -> new UnclearRow(row.id(), row.name(), why)).stream())
                .toList();
        return new Enrolment(matching.map(Enrolment::notJoined), unclearRows, files.problems(), joiningClosed);
    }

    /** Returns the students who have not joined. A student who matches two rows of the class counts as joined. */
    private static List<String> notJoined(Matching matching) {
        return matching.absent().stream()
                .filter(student -> !matching.unmatched().containsValue(List.of(student)))
                .map(Student::label)
                .toList();
    }

    private static Optional<String> reason(ClassRow row, Optional<Matching> matching) {
        if (matching.isEmpty()) {
            return Optional.of("The name was taken. Merge the rows, or rename this one.")
                    .filter(any -> row.hasNumberSuffix());
        }
        return Optional.ofNullable(matching.get().unmatched().get(row.key())).map(students -> switch (students.size()) {
            case 0 -> "Not on the roster.";
            case 1 -> Texts.of("One of several rows for {0}.", students.get(0).label());
            default -> "Fits several students. Rename it to name and student id.";
        });
    }

    Enrolment withoutNames() {
        return new Enrolment(Optional.empty(), List.of(), List.of(), joiningClosed);
    }
}
