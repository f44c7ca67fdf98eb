package quorumbook.repl.grading.roster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.repl.grading.intake.Learners;

/**
 * Uses earlier rosters to distinguish the work of a student who has left the course from work that was never matched to any student.
 *
 * @param students see {@link Learners#students}
 */
public record RosterHistory(Map<String, List<String>> students) {
    private static final int DIGEST_LENGTH = 16;

    Matching apply(Matching current) {
        Set<String> onRoster =
                current.roster().students().stream().map(RosterHistory::digests).collect(Collectors.toSet());
        List<Student> newcomers = current.roster().students().stream()
                .filter(each -> !students.containsKey(digests(each)))
                .toList();
        Map<String, List<Student>> unmatched = new HashMap<>(current.unmatched());
        Set<String> departedKeys = new TreeSet<>();

        students.forEach((former, keys) -> {
            for (String key : keys) {
                if (unmatched.containsKey(key) && !onRoster.contains(former)) {
                    List<Student> successors = newcomers.stream()
                            .filter(each -> mayBeSame(former, digests(each)))
                            .toList();
                    unmatched.put(key, successors);

                    if (successors.isEmpty()) {
                        departedKeys.add(key);
                    }
                }
            }
        });
        unmatched.keySet().removeAll(departedKeys);
        return new Matching(current.roster(), current.matched(), unmatched, List.copyOf(departedKeys));
    }

    /** The history to store for the next run. A new student is not stored while an unmatched submission may belong to that student. */
    public Map<String, List<String>> updatedWith(Matching current) {
        Map<String, List<String>> next = new HashMap<>();
        students.forEach((student, keys) -> next.put(student, new ArrayList<>(keys)));
        next.values().forEach(keys -> keys.removeAll(current.matched().keySet()));
        current.roster().students().stream()
                .filter(student -> current.unmatched().values().stream().noneMatch(owners -> owners.contains(student)))
                .forEach(student -> next.putIfAbsent(digests(student), new ArrayList<>()));
        current.matched()
                .forEach((key, student) ->
                        Optional.ofNullable(next.get(digests(student))).ifPresent(keys -> keys.add(key)));
        return next;
    }

    /** Whether the new row may be a correction of the former row: the rows share a name or an id, or a row has only one such value. */
    private static boolean mayBeSame(String former, String newcomer) {
        List<String> old = List.of(former.split(" "));
        List<String> present = List.of(newcomer.split(" "));
        return old.size() == 1 || present.size() == 1 || !Collections.disjoint(old, present);
    }

    /** The digests of the student's name and of each id, separated by spaces. */
    static String digests(Student student) {
        String nameInAnyOrder =
                Spelling.rotations(student.name()).stream().sorted().findFirst().orElse("");
        return Stream.of(nameInAnyOrder, student.number(), student.login(), student.email(), student.canvasId())
                .filter(each -> !each.isEmpty())
                .map(each -> DigestUtils.sha256Hex(Spelling.id(each)).substring(0, DIGEST_LENGTH))
                .collect(Collectors.joining(" "));
    }
}
