package quorumbook.repl.grading.gradebook;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.MarkedWork;
import quorumbook.repl.grading.term.Overrides;

/** Groups results into the rows of a gradebook, with one row for each person. */
public final class Entries {
    private final People people;
    private final Scoring scoring;
    private final Map<String, Map<String, AttemptResult>> byLearner = new TreeMap<>();
    private final Map<String, AttemptResult> latestOfExercise = new TreeMap<>();

    /** @param results the latest result of each learner in each exercise */
    public Entries(List<AttemptResult> results, People people, Scoring scoring) {
        this.people = people;
        this.scoring = scoring;
        results.stream().sorted(Comparator.comparing(AttemptResult::gradedAt)).forEach(result -> {
            byLearner.computeIfAbsent(result.learner(), any -> new TreeMap<>()).put(result.exercise(), result);
            latestOfExercise.put(result.exercise(), result);
        });
    }

    public ClassGrades withoutMarks() {
        return new ClassGrades(
                people.all().stream()
                        .map(person -> of(person, Overrides.none()))
                        .toList(),
                people.matching().map(Matching::roster));
    }

    public Entry of(Person person, Overrides overrides) {
        Map<String, MarkedWork> works = new HashMap<>();
        Map<String, Scored> results = new HashMap<>();
        Set<String> absent = new HashSet<>();
        latestOfExercise.forEach((exercise, template) -> {
            List<AttemptResult> own = results(person.keys().stream(), exercise);
            if (!own.isEmpty() || isExpected(person, exercise) || overrides.has(person, exercise)) {
                Scored best = handedIn(person, exercise).orElseGet(() -> missing(person, own, template));
                MarkedWork work = overrides.work(
                        new Scored(best.result().of(person.key()), best.points(), best.adjustment()), own);
                Scored scored = overrides.apply(work);
                works.put(exercise, work);
                results.put(exercise, scored);
                if (own.isEmpty() && !scored.is(Adjustment.Flag.OVERRIDDEN)) {
                    absent.add(exercise);
                }
            }
        });
        return new Entry(person, results, works, absent);
    }

    private boolean isExpected(Person person, String exercise) {
        // An anonymous participant gets a different row in each assignment, so no other assignment is expected from
        // that row.
        return person.student()
                .map(each -> !each.isAnonymous())
                .orElseGet(() -> scoring.term().with(exercise).isPresent());
    }

    private Scored missing(Person person, List<AttemptResult> own, AttemptResult template) {
        return scoring.rubric()
                .scored(person.student()
                        .flatMap(student -> perhapsUnmatched(
                                person.key(),
                                student,
                                template,
                                people.matching().orElseThrow()))
                        .orElseGet(() -> own.isEmpty()
                                ? derived(person.key(), template, AttemptResult.NOTHING_HANDED_IN, Blame.LEARNER)
                                : own.get(0)));
    }

    private List<AttemptResult> results(Stream<String> keys, String exercise) {
        return keys.flatMap(key ->
                        Stream.ofNullable(byLearner.getOrDefault(key, Map.of()).get(exercise)))
                .toList();
    }

    private Optional<Scored> handedIn(Person person, String exercise) {
        List<Scored> bySource = person.sources().stream()
                .map(keys -> results(keys.stream(), exercise))
                .filter(latest -> !latest.isEmpty())
                .map(scoring.best())
                .filter(each -> !each.result().nothingHandedIn())
                .toList();
        List<AttemptResult> handedIn = bySource.stream().map(Scored::result).toList();
        if (handedIn.stream().map(AttemptResult::submitted).distinct().count() <= 1) {
            return bySource.stream().min(Comparator.comparing(each -> each.is(Adjustment.Flag.LATE)));
        }
        String why = "different answers were handed in as " + learners(handedIn, " and ")
                + "; give a mark, or withdraw the import that does not count";
        return Optional.of(scoring.rubric().scored(derived(person.key(), handedIn.get(0), why, Blame.NOBODY)));
    }

    /** A result with undecided points instead of a 0, if a submission that is not matched to the roster may be this student's. */
    private Optional<AttemptResult> perhapsUnmatched(
            String key, Student student, AttemptResult template, Matching matching) {
        Stream<String> possible = matching.unmatched().entrySet().stream()
                .filter(each -> each.getValue().isEmpty() || each.getValue().contains(student))
                .flatMap(each -> people.owner(each.getKey()).stream())
                .flatMap(person -> person.keys().stream());
        List<AttemptResult> unmatched = results(possible, template.exercise()).stream()
                .filter(result -> !result.nothingHandedIn())
                .toList();
        if (unmatched.isEmpty()) {
            return Optional.empty();
        }
        String which =
                unmatched.size() > 3 ? "one of " + unmatched.size() + " submissions" : learners(unmatched, " or ");
        String why = "no answer was found, but " + which + " is not matched to the roster and may be theirs";
        return Optional.of(derived(key, template, why, Blame.NOBODY));
    }

    /** Creates a result without a run, such as for missing work. It is never stored, so it disappears once its reason is gone. */
    private static AttemptResult derived(String learner, AttemptResult template, String why, Blame blame) {
        UUID attempt = UUID.nameUUIDFromBytes((learner + "\n" + template.exercise()).getBytes(StandardCharsets.UTF_8));
        return template.withoutRun(learner, attempt.toString(), 0, why, blame);
    }

    private static String learners(List<AttemptResult> results, String between) {
        return String.join(between, results.stream().map(AttemptResult::learner).toList());
    }
}
