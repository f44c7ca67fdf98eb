package quorumbook.repl.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.NotRun;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Results;

/**
 * All learners times all exercises: what is to be judged, and what cannot be.
 *
 * @param unjudged results of their own: nothing was handed in, it was refused, or it could not be read
 * @param replaced those of the papers that a later version has replaced
 */
record WorkPlan(List<Paper> papers, List<NotRun> unjudged, List<Paper> replaced) {

    /**
     * @param seed of the whole run: each attempt has one of its own that comes from it, unless the submission answers
     *     questions about the values of another one
     */
    static WorkPlan of(List<Intake> learners, List<LessonId> exercises, long seed, Book book, Results results) {
        List<Paper> papers = new ArrayList<>();
        List<NotRun> unjudged = new ArrayList<>();
        for (Intake learner : learners) {
            for (LessonId exercise : exercises) {
                long own = Paper.seed(seed, learner.learner(), exercise.toString());
                Optional<Handed> handed =
                        Optional.ofNullable(learner.exercises().get(exercise.toString()));
                if (handed.isPresent() && handed.get() instanceof Handed.Text text) {
                    papers.add(paper(learner, exercise, text, seed, book));
                } else {
                    unjudged.add(results.unjudged(learner.learner(), exercise, own, handed));
                }
            }
        }
        return new WorkPlan(papers, unjudged, List.of());
    }

    /** @param seed of the whole run */
    static Paper paper(Intake learner, LessonId exercise, Handed.Text text, long seed, Book book) {
        long drawn = Submission.draw(book.lab(exercise).orElseThrow(), text.text())
                .orElse(Paper.seed(seed, learner.learner(), exercise.toString()));
        return new Paper(learner.learner(), exercise, text.text(), text.sha256(), drawn);
    }

    /** @param isLeftOut whether this run knows nothing of that learner's work on that exercise */
    WorkPlan withoutMissing(BiPredicate<String, String> isLeftOut) {
        List<NotRun> kept = new ArrayList<>(unjudged);
        kept.removeIf(each -> each.result().nothingHandedIn()
                && isLeftOut.test(each.result().learner(), each.result().exercise()));
        return new WorkPlan(papers, kept, replaced);
    }

    WorkPlan withReplaced(List<Paper> more) {
        return new WorkPlan(
                Stream.concat(papers.stream(), more.stream()).distinct().toList(), unjudged, more);
    }

    /** Leaves out replaced versions: the store must take the latest version's result as the last, whichever was judged first. */
    List<AttemptResult> latest(List<AttemptResult> notRun, List<AttemptResult> judged) {
        Set<List<String>> versions = replaced.stream()
                .map(paper -> List.of(paper.learner(), paper.exercise().toString(), paper.sha256()))
                .collect(Collectors.toSet());
        return Stream.concat(notRun.stream(), judged.stream())
                .filter(each -> !versions.contains(List.of(each.learner(), each.exercise(), each.submitted())))
                .toList();
    }

    /**
     * Who handed in answers of one and the same attempt, a sentence each: no two learners are given the same values.
     *
     * @param before what was judged earlier, also of learners who are not in this plan
     */
    List<String> shared(List<AttemptResult> before) {
        Map<String, Set<String>> attempts = attempts(before);
        attempts.keySet().retainAll(attempts(List.of()).keySet());
        return shared(attempts);
    }

    /** The same, also of attempts that nobody in this plan hands in. */
    List<String> everShared(List<AttemptResult> before) {
        return shared(attempts(before));
    }

    /** The learners of each attempt. */
    private Map<String, Set<String>> attempts(List<AttemptResult> before) {
        Map<String, Set<String>> learners = new TreeMap<>();
        papers.forEach(paper -> learners.computeIfAbsent(
                        attempt(paper.exercise().toString(), paper.seed()), key -> new TreeSet<>())
                .add(paper.learner()));
        before.forEach(
                result -> learners.computeIfAbsent(attempt(result.exercise(), result.seed()), key -> new TreeSet<>())
                        .add(result.learner()));
        return learners;
    }

    private static List<String> shared(Map<String, Set<String>> attempts) {
        return attempts.entrySet().stream()
                .filter(each -> each.getValue().size() > 1)
                .map(
                        each -> String.join(", ", each.getValue()) + ": they handed in " + each.getKey()
                                + ", which is one attempt. Unless they work together or are the same person, all but one may have copied it.")
                .toList();
    }

    private static String attempt(String exercise, long seed) {
        return exercise + " of draw " + seed;
    }
}
