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
        Set<String> exercisesWithoutResult = new HashSet<>();
        latestOfExercise.forEach((exercise, template) -> {
            List<AttemptResult> personResults = results(person.keys().stream(), exercise);
            if (!personResults.isEmpty() || isExpected(person, exercise) || overrides.has(person, exercise)) {
                Scored best = scoreHandedInWork(person, exercise)
                        .orElseGet(() -> scoreMissingWork(person, personResults, template));
                MarkedWork work = overrides.work(
                        new Scored(best.result().withLearner(person.key()), best.points(), best.adjustment()),
                        personResults);
                Scored scored = overrides.apply(work);
                works.put(exercise, work);
                results.put(exercise, scored);
                if (personResults.isEmpty() && !scored.is(Adjustment.Flag.OVERRIDDEN)) {
                    exercisesWithoutResult.add(exercise);
                }
            }
        });
        return new Entry(person, results, works, exercisesWithoutResult);
    }

    private boolean isExpected(Person person, String exercise) {
        // An anonymous participant gets a different row in each assignment, so no other assignment is expected from
        // that row.
        return person.student()
                .map(each -> !each.isAnonymous())
                .orElseGet(() -> scoring.term().findByExercise(exercise).isPresent());
    }

    private Scored scoreMissingWork(Person person, List<AttemptResult> personResults, AttemptResult template) {
        return scoring.rubric()
                .scored(person.student()
                        .flatMap(student -> undecidedIfUnmatchedWorkExists(
                                person.key(),
                                student,
                                template,
                                people.matching().orElseThrow()))
                        .orElseGet(() -> personResults.isEmpty()
                                ? resultWithoutRun(
                                        person.key(), template, AttemptResult.NOTHING_HANDED_IN, Blame.LEARNER)
                                : personResults.get(0)));
    }

    private List<AttemptResult> results(Stream<String> keys, String exercise) {
        return keys.flatMap(key ->
                        Stream.ofNullable(byLearner.getOrDefault(key, Map.of()).get(exercise)))
                .toList();
    }

    private Optional<Scored> scoreHandedInWork(Person person, String exercise) {
        List<Scored> bySource = person.sources().stream()
                .map(keys -> results(keys.stream(), exercise))
                .filter(latest -> !latest.isEmpty())
                .map(scoring.bestVersion())
                .filter(each -> !each.result().nothingHandedIn())
                .toList();
        List<AttemptResult> handedIn = bySource.stream().map(Scored::result).toList();
        if (handedIn.stream().map(AttemptResult::submitted).distinct().count() <= 1) {
            return bySource.stream().min(Comparator.comparing(each -> each.is(Adjustment.Flag.LATE)));
        }
        String why = "different answers were handed in as " + learners(handedIn, " and ")
                + "; give a mark, or withdraw the import that does not count";
        return Optional.of(scoring.rubric().scored(resultWithoutRun(person.key(), handedIn.get(0), why, Blame.NOBODY)));
    }

    /** A result with undecided points instead of a 0, if a submission that is not matched to the roster may be this student's. */
    private Optional<AttemptResult> undecidedIfUnmatchedWorkExists(
            String key, Student student, AttemptResult template, Matching matching) {
        Stream<String> candidateKeys = matching.unmatched().entrySet().stream()
                .filter(each -> each.getValue().isEmpty() || each.getValue().contains(student))
                .flatMap(each -> people.owner(each.getKey()).stream())
                .flatMap(person -> person.keys().stream());
        List<AttemptResult> unmatched = results(candidateKeys, template.exercise()).stream()
                .filter(result -> !result.nothingHandedIn())
                .toList();
        if (unmatched.isEmpty()) {
            return Optional.empty();
        }
        String candidatesText =
                unmatched.size() > 3 ? "one of " + unmatched.size() + " submissions" : learners(unmatched, " or ");
        String why = "no answer was found, but " + candidatesText + " is not matched to the roster and may be theirs";
        return Optional.of(resultWithoutRun(key, template, why, Blame.NOBODY));
    }

    /** Creates a result without a run, such as for missing work. It is never stored, so it disappears once its reason is gone. */
    private static AttemptResult resultWithoutRun(String learner, AttemptResult template, String why, Blame blame) {
        UUID attempt = UUID.nameUUIDFromBytes((learner + "\n" + template.exercise()).getBytes(StandardCharsets.UTF_8));
        return template.withoutRun(learner, attempt.toString(), 0, why, blame);
    }

    private static String learners(List<AttemptResult> results, String separator) {
        return String.join(
                separator, results.stream().map(AttemptResult::learner).toList());
    }
}
