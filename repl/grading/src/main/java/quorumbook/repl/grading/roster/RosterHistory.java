package quorumbook.repl.grading.roster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.intake.Learners;

/**
 * Tells the work of a student who has left the course from work that was never matched, which may be anybody's.
 *
 * @param students see {@link Learners#students}
 */
public record RosterHistory(Map<String, List<String>> students) {
    /** A student whose name or id was corrected looks like one who has left, plus a new one without any submission. */
    Matching apply(Matching now) {
        List<Student> newcomers = now.absent().stream()
                .filter(each -> !students.containsKey(digest(each)))
                .toList();
        Set<String> onRoster =
                now.roster().students().stream().map(RosterHistory::digest).collect(Collectors.toSet());
        Map<String, List<Student>> unmatched = new HashMap<>(now.unmatched());
        List<String> left = new ArrayList<>();
        students.forEach((student, keys) -> {
            for (String key : onRoster.contains(student) ? List.<String>of() : keys) {
                boolean hasLeft = newcomers.isEmpty() || student.equals(Learners.REMOVED);
                if (!hasLeft) {
                    unmatched.replace(key, List.of(), newcomers);
                } else if (unmatched.remove(key) != null) {
                    left.add(key);
                }
            }
        });
        return new Matching(
                now.roster(), now.matched(), unmatched, left.stream().sorted().toList());
    }

    /** What to store for the next run. */
    public Map<String, List<String>> after(Matching now) {
        Map<String, List<String>> next = new HashMap<>();
        students.forEach((student, keys) -> next.put(
                student,
                new ArrayList<>(
                        keys.stream().filter(now.unmatched()::containsKey).toList())));
        // New students without a submission stay new for as long as a former student's work may be theirs.
        if (next.values().stream().allMatch(List::isEmpty)) {
            now.absent().forEach(student -> next.put(digest(student), new ArrayList<>()));
        }
        now.matched()
                .forEach((key, student) -> next.computeIfAbsent(digest(student), any -> new ArrayList<>())
                        .add(key));
        next.put(Learners.REMOVED, now.left());
        return next;
    }

    private static String digest(Student student) {
        return Sha256.of(String.join("\n", student.label(), student.number(), student.login(), student.email()));
    }
}
