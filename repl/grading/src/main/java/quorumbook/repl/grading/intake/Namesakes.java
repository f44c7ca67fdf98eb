package quorumbook.repl.grading.intake;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import quorumbook.repl.file.Sha256;

/**
 * Gives distinct keys to learners with the same name. A key identifies a learner in the results. When a grading run sees two such learners,
 * each key gets the name of the class's folder, as in {@code ana@monday}. Later runs retain that key, or both would share one result.
 *
 * @param earlier whether an earlier run has graded a learner with the given key
 */
record Namesakes(Predicate<String> earlier) {
    /** The most parent folders that are used to name a class. The nearest parent often has the same name in each class. */
    private static final int MAX_PARENT_FOLDERS = 4;

    /** @param alone the paths of submissions whose parent folder could be either a class's folder or the learner's own folder */
    List<Intake> withDistinctKeys(Map<Path, Intake> opened, Set<Path> alone) {
        Map<String, Set<Path>> classes = new HashMap<>();
        opened.forEach((path, intake) -> classes.computeIfAbsent(Names.folded(intake.learner()), any -> new HashSet<>())
                .add(Objects.requireNonNullElse(path.getParent(), path)));
        Map<Path, Intake> named = new LinkedHashMap<>();
        opened.forEach((path, intake) -> {
            Set<Path> own = Objects.requireNonNull(classes.get(Names.folded(intake.learner())));
            named.put(path, withClass(path, intake, own, alone.contains(path)));
        });
        return withHashSuffixes(named);
    }

    private Intake withClass(Path path, Intake intake, Set<Path> classes, boolean isAlone) {
        String learner = intake.learner();
        if (classes.size() > 1) {
            String before =
                    earlier.test(learner) ? ", and what was judged of " + learner + " before stays as it is" : "";
            String name = inClass(learner, path, distance(classes));
            return renamed(name, intake, path, "since another submission is called " + learner + " too" + before);
        }
        return IntStream.iterate(MAX_PARENT_FOLDERS, distance -> distance > 0, distance -> distance - 1)
                .mapToObj(distance -> inClass(learner, path, distance))
                .filter(earlier)
                .findFirst()
                .map(name -> renamed(name, intake, path, "as in an earlier run"))
                .orElseGet(() -> isAlone && !earlier.test(learner)
                        ? renamed(inClass(learner, path, 1), intake, path, "since nobody else is in that folder")
                        : intake);
    }

    private static String inClass(String learner, Path submission, int distance) {
        return Names.key(learner + "@" + folderNames(submission.getParent(), distance));
    }

    /** The number of parent folders whose names are needed to distinguish these classes. */
    private static int distance(Set<Path> classes) {
        return IntStream.rangeClosed(1, MAX_PARENT_FOLDERS)
                .filter(distance -> classes.stream()
                                .map(each -> Names.folded(folderNames(each, distance)))
                                .distinct()
                                .count()
                        == classes.size())
                .findFirst()
                .orElse(1);
    }

    /** Joins the names of the last {@code count} folders of the path, as in {@code spring-monday}. */
    private static String folderNames(@Nullable Path folder, int count) {
        Deque<String> names = new ArrayDeque<>();
        for (Path each = folder;
                each != null && each.getFileName() != null && names.size() < count;
                each = each.getParent()) {
            names.addFirst(each.getFileName().toString());
        }
        return String.join("-", names);
    }

    private static Intake renamed(String name, Intake intake, Path path, String why) {
        return intake.withKey(
                name, "Called " + name + " here, " + why + "; this one is " + Names.shown(path.toString()) + ".");
    }

    /**
     * Distinguishes learners of one class whose keys are equal after sanitising and case folding. Each key gets {@code ~} and a hash of the
     * original name. Unlike a counter, the hash does not depend on who else hands in. A learner cannot choose a key with {@code ~}.
     */
    private List<Intake> withHashSuffixes(Map<Path, Intake> named) {
        Map<String, Long> sharing = named.values().stream()
                .collect(Collectors.groupingBy(each -> Names.folded(each.learner()), Collectors.counting()));
        Set<String> taken = new HashSet<>(sharing.keySet());
        List<Intake> distinct = new ArrayList<>();
        named.forEach((path, intake) -> {
            String shared = intake.learner();
            String withHash =
                    shared + "~" + Sha256.of(String.valueOf(path.getFileName())).substring(0, 4);
            if (sharing.getOrDefault(Names.folded(shared), 1L) > 1) {
                String why = "since another submission is called " + shared + " too";
                distinct.add(renamed(unusedKey(withHash, taken), intake, path, why));
            } else if (earlier.test(withHash) && taken.add(Names.folded(withHash))) {
                distinct.add(renamed(withHash, intake, path, "as in an earlier run"));
            } else {
                distinct.add(intake);
            }
        });
        return distinct;
    }

    private static String unusedKey(String name, Set<String> taken) {
        String free = name;
        for (int number = 2; !taken.add(Names.folded(free)); number++) {
            free = name + "-" + number;
        }
        return free;
    }
}
