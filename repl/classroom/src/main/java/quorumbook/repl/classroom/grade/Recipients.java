package quorumbook.repl.classroom.grade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.classroom.room.ClassRecords;
import quorumbook.repl.classroom.room.ClassRow;
import quorumbook.repl.grading.batch.ClassScores;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.term.MarkedWork;

/** Decides which row of the class may read which grades. Anybody with the invitation can type a student's name, so a name proves nothing. */
record Recipients(ClassRecords classroom, ClassScores scores) {

    /**
     * @param hasRival whether another row claims the same student, so that this row's points may lack an extension, a mark or better work
     * @param withheldMarks the exercises whose marks the row must not read
     */
    record Recipient(ClassRow row, Entry entry, boolean hasRival, Set<String> withheldMarks) {}

    List<Recipient> find(Consumer<String> warnings) throws IOException {
        Map<String, Entry> entries = new HashMap<>();
        Map<Student, Entry> byStudent = new HashMap<>();
        for (Entry entry : scores.grades().entries()) {
            entry.person().keys().forEach(key -> entries.put(key, entry));
            entry.person().student().ifPresent(student -> byStudent.put(student, entry));
        }
        List<ClassRow> rows =
                classroom.rows().stream().filter(row -> !row.removed()).toList();
        // All rows are matched at once, so that two rows that claim to be the same student both stay unmatched.
        Optional<Matching> matching = scores.gradeClass()
                .roster()
                .map(roster -> Matching.of(
                        roster, rows.stream().collect(Collectors.toMap(ClassRow::key, ClassRow::identity))));
        Map<String, List<ClassRow>> byClaim = rows.stream().collect(Collectors.groupingBy(row -> claim(row, matching)));
        Set<Integer> withoutWork =
                classroom.rowsWithoutWork().stream().map(ClassRow::id).collect(Collectors.toSet());
        List<Recipient> recipients = new ArrayList<>();
        for (ClassRow row : rows) {
            boolean hasWork = !withoutWork.contains(row.id());
            String key = classroom.keys(row).stream().findFirst().orElse(hasWork ? "" : row.key());
            Entry entry = hasWork || matching.isEmpty()
                    ? entries.get(key)
                    : byStudent.get(matching.get().matched().get(row.key()));
            Set<String> texts = classroom.textHashes(row);
            if (entry != null && entry.person().isConfirmed(key)) {
                recipients.add(new Recipient(row, entry, false, Set.of()));
            } else if (entry != null && isOwnWork(entry, texts)) {
                // With a roster, a row without work changes nobody's points.
                boolean hasRival = byClaim.getOrDefault(claim(row, matching), List.of()).stream()
                        .anyMatch(other ->
                                other.id() != row.id() && (matching.isEmpty() || !withoutWork.contains(other.id())));
                Recipient recipient = new Recipient(row, entry, hasRival, marksForOtherWork(entry, texts));
                warning(recipient, key).ifPresent(warnings);
                recipients.add(recipient);
            } else if (!hasWork) {
                warnings.accept(Message.of(
                        "{0} gets no feedback, because they have handed in nothing here, and it is not clear which student they are. Rename, merge or remove their row under Learners on the class's page.",
                        row.name()));
            } else if (entry != null) {
                warnings.accept(Message.of(
                        "{0} gets no feedback, because their grades include work that is not in their folders of the class. If it is theirs, write {0} into their cell of the roster's column 'Quorumbook'.",
                        key));
            }
        }
        return recipients;
    }

    /** A text that is equal for two rows if they claim to be the same student. */
    private static String claim(ClassRow row, Optional<Matching> matching) {
        return matching.map(found -> Optional.ofNullable(found.matched().get(row.key()))
                        .map(List::of)
                        .orElse(found.unmatched().getOrDefault(row.key(), List.of())))
                .filter(students -> students.size() == 1)
                .map(students -> "\n" + students.get(0).line())
                .orElse(row.identity().name().toLowerCase(Locale.ROOT));
    }

    /** Whether the entry has only this row's work. A typed name could match another learner, in the roster or in an earlier download. */
    private static boolean isOwnWork(Entry entry, Set<String> texts) {
        return entry.person().sources().size() <= 1
                && entry.results().values().stream()
                        .map(each -> each.result().submitted())
                        .allMatch(text -> text.isEmpty() || texts.contains(text));
    }

    /** The student's marks that were not given for one of these texts. Without a student, the teacher has marked the row itself. */
    private static Set<String> marksForOtherWork(Entry entry, Set<String> texts) {
        Predicate<MarkedWork> isForOtherWork = work -> work.mark()
                .filter(mark -> Collections.disjoint(mark.basis().submissions(), texts))
                .isPresent();
        return entry.work().entrySet().stream()
                .filter(each -> entry.person().student().isPresent() && isForOtherWork.test(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Optional<String> warning(Recipient recipient, String key) {
        if (recipient.hasRival()) {
            return Optional.of(Message.of(
                    "{0} gets no new points, because another row may be the same student. Merge or rename the rows under Learners on the class's page, and release again.",
                    recipient.row().name()));
        }
        return recipient.withheldMarks().isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of(
                        "{0} does not see your mark for {1}, because it is not for work that their workbook handed in. If that workbook is theirs, write {0} into their cell of the roster's column 'Quorumbook'.",
                        key, recipient.withheldMarks()));
    }
}
