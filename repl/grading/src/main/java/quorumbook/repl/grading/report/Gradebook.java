package quorumbook.repl.grading.report;

import java.math.BigDecimal;
import java.text.CollationKey;
import java.text.Collator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.rubric.Total;

/** Who handed in what, and how it stands: learners by name, exercises in the order of the course. */
public final class Gradebook {
    private final Map<String, Map<String, Scored>> byLearner = new LinkedHashMap<>();
    private final List<Exercise> exercises;
    private final ClassInfo info;
    private final Map<String, String> files;
    private final Map<String, Long> learnersWithName;

    /** @param title the lesson's */
    public record Exercise(String id, String title) {
        String track() {
            return id.substring(0, Math.max(0, id.indexOf('/')));
        }

        public String name() {
            return id.substring(id.indexOf('/') + 1);
        }

        /** Where it is on any page that tells of it. */
        public String anchor() {
            return FileName.of(id.replace('/', '-'));
        }
    }

    /**
     * Of two results for the same learner and exercise the later one counts. Exercises that the course's order does not name come last, by their ids.
     */
    Gradebook(Collection<Scored> results, ClassInfo info) {
        this.info = info;
        List<String> order = info.order();
        Comparator<String> byOrder =
                Comparator.comparingInt(id -> order.contains(id) ? order.indexOf(id) : order.size());
        Map<String, Exercise> found = new LinkedHashMap<>();
        Collator collator = Collator.getInstance(Locale.ROOT);
        // Names are collated once each: there may be a hundred thousand results.
        results.stream()
                .map(scored -> scored.result().learner())
                .distinct()
                .map(learner -> Map.entry(collator.getCollationKey(info.name(learner)), learner))
                .sorted(Map.Entry.<CollationKey, String>comparingByKey().thenComparing(Map.Entry::getValue))
                .forEach(each -> byLearner.put(each.getValue(), new TreeMap<>()));
        results.stream()
                .sorted(Comparator.comparing(scored -> scored.result().gradedAt()))
                .forEach(scored -> {
                    AttemptResult result = scored.result();
                    Objects.requireNonNull(byLearner.get(result.learner())).put(result.exercise(), scored);
                    if (isAssigned(result)) {
                        found.put(result.exercise(), new Exercise(result.exercise(), result.title()));
                    }
                });
        learnersWithName =
                byLearner.keySet().stream().collect(Collectors.groupingBy(info::name, Collectors.counting()));
        files = FileName.readable(byLearner.keySet(), info::name);
        exercises = found.values().stream()
                .sorted(Comparator.comparing(Exercise::id, byOrder.thenComparing(Comparator.naturalOrder())))
                .toList();
    }

    public List<String> learners() {
        return List.copyOf(byLearner.keySet());
    }

    public String name(String learner) {
        return info.name(learner);
    }

    public boolean hasNamesake(String learner) {
        return learnersWithName.getOrDefault(name(learner), 0L) > 1;
    }

    /** The name of the learner's page. */
    String file(String learner) {
        return files.get(learner) + ".html";
    }

    public List<Total> assignments() {
        return info.assignments();
    }

    public List<String> warnings() {
        return info.warnings();
    }

    public List<String> imports() {
        return info.imports();
    }

    public List<String> remarks() {
        return info.remarks();
    }

    public Set<SubmissionMark> marks(AttemptResult result) {
        return info.marks().getOrDefault(result.attempt(), Set.of());
    }

    boolean isAssigned(AttemptResult result) {
        return info.assigned().contains(result.exercise());
    }

    /** The results whose points are not final, also of exercises that have no column. */
    List<Scored> open() {
        return byLearner.values().stream()
                .flatMap(own -> own.values().stream())
                .filter(Scored::isForAPerson)
                .toList();
    }

    public List<Exercise> exercises() {
        return exercises;
    }

    /** The tracks in their order, each with its exercises. */
    public Map<String, List<Exercise>> tracks() {
        Map<String, List<Exercise>> tracks = new LinkedHashMap<>();
        exercises.forEach(exercise -> tracks.computeIfAbsent(exercise.track(), track -> new ArrayList<>())
                .add(exercise));
        return tracks;
    }

    public Optional<Scored> scored(String learner, Exercise exercise) {
        return Optional.ofNullable(byLearner.getOrDefault(learner, Map.of()).get(exercise.id()));
    }

    Optional<AttemptResult> at(String learner, Exercise exercise) {
        return scored(learner, exercise).map(Scored::result);
    }

    /** What all results of the learner are worth together. */
    public Score score(String learner) {
        return Score.sum(exercises.stream()
                .flatMap(exercise -> scored(learner, exercise).stream())
                .toList());
    }

    public Score score(String learner, Total assignment) {
        return assignment.of(byLearner.getOrDefault(learner, Map.of()).values());
    }

    public Standing standing(String learner, Exercise exercise) {
        return at(learner, exercise).map(Standing::of).orElse(Standing.ABSENT);
    }

    /** What a learner can have who has a result for every exercise. */
    public BigDecimal mostPoints() {
        return learners().stream().map(learner -> score(learner).max()).reduce(BigDecimal.ZERO, BigDecimal::max);
    }

    /** In the order of learners, and for each of them of exercises. */
    Stream<AttemptResult> results() {
        return learners().stream().flatMap(this::of);
    }

    Stream<AttemptResult> of(String learner) {
        return exercises.stream().flatMap(exercise -> at(learner, exercise).stream());
    }

    Stream<AttemptResult> of(Exercise exercise) {
        return learners().stream().flatMap(learner -> at(learner, exercise).stream());
    }

    public Map<Standing, Integer> tally(String learner) {
        return tally(exercises.stream().map(exercise -> standing(learner, exercise)));
    }

    public Map<Standing, Integer> tally(Exercise exercise) {
        return tally(learners().stream().map(learner -> standing(learner, exercise)));
    }

    /** How often there is each standing. */
    public Map<Standing, Integer> tally() {
        return tally(learners().stream()
                .flatMap(learner -> exercises.stream().map(exercise -> standing(learner, exercise))));
    }

    private static Map<Standing, Integer> tally(Stream<Standing> standings) {
        Map<Standing, Integer> tally = new EnumMap<>(Standing.class);
        standings.forEach(standing -> tally.merge(standing, 1, Integer::sum));
        return tally;
    }

    /** The standings that occur, and always the first three. */
    public static Set<Standing> shown(Map<Standing, Integer> tally) {
        Set<Standing> shown = new LinkedHashSet<>(List.of(Standing.PASS, Standing.FAIL, Standing.UNKNOWN));
        shown.addAll(tally.keySet());
        return shown;
    }
}
