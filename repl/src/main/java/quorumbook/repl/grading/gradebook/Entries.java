package quorumbook.repl.grading.gradebook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;

/** Sorts results into the rows of a gradebook. */
final class Entries {
    private final Learners learners;
    private final Rubric rubric;
    private final Map<String, Map<String, AttemptResult>> byLearner = new TreeMap<>();
    private final Map<String, AttemptResult> latestOfExercise = new TreeMap<>();
    private final Set<String> takenKeys = new HashSet<>();

    Entries(List<AttemptResult> results, Learners learners, Rubric rubric) {
        this.learners = learners;
        this.rubric = rubric;
        results.stream().sorted(Comparator.comparing(AttemptResult::gradedAt)).forEach(result -> {
            byLearner.computeIfAbsent(result.learner(), any -> new TreeMap<>()).put(result.exercise(), result);
            latestOfExercise.put(result.exercise(), result);
            takenKeys.add(result.learner().toLowerCase(Locale.ROOT));
        });
    }

    List<Entry> ofLearners() {
        return byLearner.keySet().stream().map(this::ofLearner).toList();
    }

    /** The students in the roster's order, then the submissions that are not matched. */
    List<Entry> ofStudents(Matching matching) {
        Map<Student, List<String>> keys = new HashMap<>();
        matching.matched()
                .forEach((key, student) ->
                        keys.computeIfAbsent(student, any -> new ArrayList<>()).add(key));
        return Stream.concat(
                        matching.roster().students().stream()
                                .map(student -> ofStudent(student, keys.getOrDefault(student, List.of()), matching)),
                        byLearner.keySet().stream()
                                .filter(key -> !matching.matched().containsKey(key))
                                .map(this::ofLearner))
                .toList();
    }

    private Entry ofLearner(String key) {
        Map<String, Scored> results = new HashMap<>();
        byLearner
                .getOrDefault(key, Map.of())
                .forEach((exercise, result) -> results.put(exercise, rubric.scored(result)));
        return new Entry(key, learners.identity(key), Optional.empty(), results, Set.of());
    }

    private Entry ofStudent(Student student, List<String> keys, Matching matching) {
        // A site's key goes first: its identity has the id that the site's import needs.
        String key = keys.stream()
                .min(Comparator.comparing(each -> learners.identity(each).site() == Identity.Site.NONE))
                .orElseGet(() -> freeKey(student));
        Map<String, Scored> results = new HashMap<>();
        Set<String> absent = new HashSet<>();
        latestOfExercise.forEach((exercise, like) -> {
            List<AttemptResult> own = results(keys.stream(), exercise);
            if (own.isEmpty()) {
                absent.add(exercise);
            }
            AttemptResult result = handedIn(key, own)
                    .or(() -> perhapsUnmatched(key, student, like, matching))
                    .orElseGet(() -> own.isEmpty() ? Unjudged.nothing(key, like) : own.get(0));
            results.put(exercise, rubric.scored(result.of(key)));
        });
        return new Entry(key, learners.identity(key), Optional.of(student), results, absent);
    }

    private List<AttemptResult> results(Stream<String> keys, String exercise) {
        return keys.flatMap(key ->
                        Stream.ofNullable(byLearner.getOrDefault(key, Map.of()).get(exercise)))
                .toList();
    }

    private static Optional<AttemptResult> handedIn(String key, List<AttemptResult> own) {
        List<AttemptResult> handedIn =
                own.stream().filter(result -> !Unjudged.isNothing(result)).toList();
        if (handedIn.stream().map(AttemptResult::submitted).distinct().count() <= 1) {
            return handedIn.stream().findFirst();
        }
        String why = "different answers were handed in as " + learners(handedIn, " and ")
                + "; remove the one that does not count, and its folder in receipts";
        return Optional.of(Unjudged.open(key, handedIn.get(0), why));
    }

    /** A student gets no 0 while a submission that may be theirs is not matched. */
    private Optional<AttemptResult> perhapsUnmatched(
            String key, Student student, AttemptResult like, Matching matching) {
        Stream<String> possible = matching.unmatched().entrySet().stream()
                .filter(each -> each.getValue().isEmpty() || each.getValue().contains(student))
                .map(Map.Entry::getKey);
        List<AttemptResult> unmatched = results(possible, like.exercise()).stream()
                .filter(result -> !Unjudged.isNothing(result))
                .toList();
        if (unmatched.isEmpty()) {
            return Optional.empty();
        }
        String which =
                unmatched.size() > 3 ? "one of " + unmatched.size() + " submissions" : learners(unmatched, " or ");
        return Optional.of(Unjudged.open(
                key, like, "no answer was found, but " + which + " is not matched to the roster and may be theirs"));
    }

    private static String learners(List<AttemptResult> results, String between) {
        return String.join(between, results.stream().map(AttemptResult::learner).toList());
    }

    /** The key of a student without a submission, for this run's files only. */
    private String freeKey(Student student) {
        String plain =
                student.label().replaceAll("[^\\p{L}\\p{N}\\p{M}._@]+", "-").replaceAll("^[-.@]+|[-.]+$", "");
        String base = plain.isEmpty() ? "student" : plain;
        String key = base;
        for (int number = 2; !takenKeys.add(key.toLowerCase(Locale.ROOT)); number++) {
            key = base + "~" + number;
        }
        return key;
    }
}
