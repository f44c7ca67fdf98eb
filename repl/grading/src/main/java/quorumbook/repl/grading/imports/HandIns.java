package quorumbook.repl.grading.imports;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.facts.Questions;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.Deadlines;

/** The {@link Versions} of each answer of a class. */
public final class HandIns {
    /** Undecided points count as earned, because such a version may be the best one, and only a person can decide that. */
    private static final Comparator<Scored> BY_POINTS = Comparator.comparing(
                    (Scored each) -> each.points().earned().add(each.points().open()))
            .thenComparing(each -> !each.needsReview())
            .thenComparing(each -> !each.is(Adjustment.Flag.LATE));

    /** The key is a list of the learner and the exercise. */
    private final Map<List<String>, Versions> versions = new LinkedHashMap<>();

    private final Deadlines deadlines;

    /**
     * @param all in the order of their imports
     * @param deadlines with all extensions
     */
    public HandIns(List<HandIn> all, Deadlines deadlines, People people, Questions questions) {
        this.deadlines = deadlines;
        Lateness lateness = new Lateness(deadlines, people, questions);
        all.stream()
                .collect(Collectors.groupingBy(HandIn::learnerAndExercise, LinkedHashMap::new, Collectors.toList()))
                .forEach((answer, listed) -> versions.put(answer, new Versions(listed, lateness)));
    }

    public Deadlines deadlines() {
        return deadlines;
    }

    /** Whether any import is graded for that exercise. */
    public boolean has(String exercise) {
        return versions.keySet().stream().anyMatch(answer -> answer.get(1).equals(exercise));
    }

    /** The versions that have a text, the oldest first. */
    public Stream<HandIn> texts(String learner, String exercise) {
        return Stream.ofNullable(versions.get(List.of(learner, exercise))).flatMap(Versions::texts);
    }

    /** The last version of each answer. If that version is missing or cannot be opened, the last readable version is used. */
    public Stream<HandIn> latest() {
        return versions.values().stream().map(Versions::latest);
    }

    /** The latest hand-ins that cannot be judged, including those for which there is an earlier text. */
    public Stream<HandIn> unreadable() {
        return versions.values().stream()
                .map(Versions::last)
                .filter(each -> each.problem()
                        .filter(problem -> !problem.equals(Problem.MISSING))
                        .isPresent());
    }

    /** Whether any version of that answer is late, or may be. */
    public boolean mayBeLate(String learner, String exercise) {
        return Stream.ofNullable(versions.get(List.of(learner, exercise))).anyMatch(Versions::mayBeLate);
    }

    /** The open questions about the times of the uploads in that import. */
    public List<Question> questionsAboutTimes(Import source) {
        return versions.values().stream()
                .flatMap(each -> each.questionsAboutTimes(source))
                .distinct()
                .toList();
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
        return versions.values().stream().flatMap(Versions::candidates);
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
        Versions own = versions.get(List.of(latest.learner(), latest.exercise()));
        return own == null ? List.of(rubric.scored(latest)) : own.scored(latest, rubric, verdicts);
    }
}
