package quorumbook.repl.grading.imports;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.Deadlines;

/**
 * The versions of each answer, and which version counts for the grade. The candidates are the last punctual version and the last version of
 * each day after the deadline. The candidate with the most points after the late penalty counts, so handing in late cannot lower a grade.
 */
public final class HandIns {
    /** Undecided points count as earned, because such a version may be the best one, and only a person can decide that. */
    private static final Comparator<Scored> BY_POINTS = Comparator.comparing(
                    (Scored each) -> each.points().earned().add(each.points().open()))
            .thenComparing(each -> !each.needsReview())
            .thenComparing(each -> !each.is(Adjustment.Flag.LATE));

    /** The versions, the oldest first. The key is a list of the learner and the exercise. */
    private final Map<List<String>, List<HandIn>> versions;

    private final Deadlines deadlines;

    /** @param all in the order of their imports */
    public HandIns(List<HandIn> all, Deadlines deadlines) {
        this.deadlines = deadlines;
        versions = all.stream()
                .collect(Collectors.groupingBy(HandIn::learnerAndExercise, LinkedHashMap::new, Collectors.toList()));
        versions.replaceAll(
                (answer, answerVersions) -> answerVersions.size() == 1 ? answerVersions : inOrder(answerVersions));
    }

    /**
     * Sorts the versions that have a {@link HandIn#position}; the rest stay in place. An undated text gets an identical dated text's time.
     */
    static List<HandIn> inOrder(List<HandIn> answerVersions) {
        List<HandIn> dated = answerVersions.stream()
                .map(each -> answerVersions.stream()
                        .filter(other -> each.hasText() && each.isUndated() && !other.isUndated())
                        .filter(other -> other.textSha256().equals(each.textSha256()))
                        .findFirst()
                        .orElse(each))
                .toList();
        Iterator<HandIn> sorted = dated.stream()
                .filter(each -> each.position().isPresent())
                .sorted(Comparator.comparing(each -> each.position().orElseThrow()))
                .iterator();
        List<HandIn> ordered = new ArrayList<>();
        dated.forEach(each -> ordered.add(each.position().isPresent() ? sorted.next() : each));
        return ordered;
    }

    public Deadlines deadlines() {
        return deadlines;
    }

    /** Whether any import is graded for that exercise. */
    public boolean has(String exercise) {
        return versions.keySet().stream().anyMatch(answer -> answer.get(1).equals(exercise));
    }

    /** The versions that have a text. */
    public Stream<HandIn> texts(String learner, String exercise) {
        return of(learner, exercise).stream().filter(HandIn::hasText);
    }

    private List<HandIn> of(String learner, String exercise) {
        return versions.getOrDefault(List.of(learner, exercise), List.of());
    }

    /** The last version of each answer. If that version is missing or cannot be opened, the last readable version is used. */
    public Stream<HandIn> latest() {
        return versions.values().stream().map(HandIns::latest);
    }

    private static HandIn latest(List<HandIn> answerVersions) {
        HandIn last = answerVersions.get(answerVersions.size() - 1);
        return last.problem().filter(each -> !each.replacesEarlierWork()).isEmpty()
                ? last
                : answerVersions.stream()
                        .filter(HandIn::hasText)
                        .reduce((older, newer) -> newer)
                        .orElse(last);
    }

    /** The latest hand-ins that cannot be judged, including those for which an earlier text still counts. */
    public Stream<HandIn> unreadable() {
        return versions.values().stream()
                .map(answerVersions -> answerVersions.get(answerVersions.size() - 1))
                .filter(each -> each.problem()
                        .filter(problem -> !problem.equals(Problem.MISSING))
                        .isPresent());
    }

    public boolean isReplacedByEarlierText(HandIn unreadable) {
        return latest(of(unreadable.learner(), unreadable.exercise())).hasText();
    }

    /** Identifies the result's author: the id of the upload, which the members of a group share, or else the learner. */
    public String author(AttemptResult result) {
        return texts(result.learner(), result.exercise())
                .filter(each -> each.textSha256().equals(result.submitted()))
                .map(each -> each.upload().upload().id())
                .filter(id -> !id.isEmpty())
                .reduce((older, newer) -> newer)
                .orElse(result.learner());
    }

    /** The texts that may count, and so need a verdict. */
    public Stream<HandIn> candidates() {
        return versions.values().stream().flatMap(answerVersions -> candidates(answerVersions).stream());
    }

    private Collection<HandIn> candidates(List<HandIn> answerVersions) {
        Map<Long, HandIn> lastOfDay = new TreeMap<>();
        if (!answerVersions.isEmpty() && latest(answerVersions).hasText()) {
            answerVersions.stream()
                    .filter(HandIn::hasText)
                    .forEach(each ->
                            lastOfDay.put(deadlines.daysLate(each.learner(), each.exercise(), each.arrival()), each));
        }
        return lastOfDay.values();
    }

    /**
     * The version that counts, with its points after the late penalty.
     *
     * @param latest the latest result in one exercise, for each of a learner's workbooks (several if the teacher has merged them in the
     *     classroom)
     */
    public Scored best(List<AttemptResult> latest, Rubric rubric, Verdicts verdicts) {
        List<Scored> all = latest.stream()
                .flatMap(each -> scored(each, rubric, verdicts).stream())
                .toList();
        Scored best = Collections.max(
                all,
                Comparator.comparing((Scored each) -> !each.result().nothingHandedIn())
                        .thenComparing(BY_POINTS));
        List<String> others = all.stream()
                .filter(each -> !each.result().nothingHandedIn()
                        && !each.result().submitted().equals(best.result().submitted()))
                .map(each -> Score.of(each).fractionText())
                .toList();
        return others.isEmpty()
                ? best
                : best.with(best.adjustment()
                        .with(Sentence.of(
                                "The best of several versions counts. After any late rule, the others are worth {0}.",
                                others)));
    }

    private List<Scored> scored(AttemptResult latest, Rubric rubric, Verdicts verdicts) {
        List<Scored> scored = candidates(of(latest.learner(), latest.exercise())).stream()
                .flatMap(each ->
                        verdicts
                                .of(each)
                                .map(result -> deadlines.apply(each.arrival(), rubric.scored(result)))
                                .stream())
                .toList();
        return scored.isEmpty() ? List.of(rubric.scored(latest)) : scored;
    }
}
