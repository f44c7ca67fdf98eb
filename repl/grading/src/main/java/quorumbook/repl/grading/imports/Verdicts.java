package quorumbook.repl.grading.imports;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.store.Store;

/** Finds each hand-in's result: the stored verdict on its text, or a result that says why there is no verdict. */
public final class Verdicts {
    private final Store store;
    private final Results results;
    private final long seed;
    /** Stored results without a submitted text, from earlier releases. They are reused, so that they keep their ids and times. */
    private final Map<List<String>, AttemptResult> resultsWithoutText = new HashMap<>();

    private final Map<String, AttemptResult> latestOfExercise = new HashMap<>();

    /** @param seed the seed of the whole grading run */
    public Verdicts(Store store, Results results, long seed) {
        this.store = store;
        this.results = results;
        this.seed = seed;
        for (AttemptResult each : store.all()) {
            latestOfExercise.merge(
                    each.exercise(), each, BinaryOperator.maxBy(Comparator.comparing(AttemptResult::gradedAt)));
            if (each.submitted().isEmpty()) {
                resultsWithoutText.put(
                        List.of(each.learner(), each.exercise(), each.trouble().orElse("")), each);
            }
        }
    }

    public static Optional<AttemptResult> stored(HandIn text, Store store) {
        return store.judged(text.receiptKey(), text.exercise(), text.textSha256());
    }

    /** The hand-in's result, under the learner's key. Empty for an exercise that has no result and is not in this course. */
    public Optional<AttemptResult> of(HandIn handIn) {
        Problem problem = handIn.problem().orElse(Problem.NOT_GRADED);
        return stored(handIn, store)
                .or(() -> Optional.ofNullable(
                        resultsWithoutText.get(List.of(handIn.receiptKey(), handIn.exercise(), problem.reason()))))
                .map(result -> result.withLearner(handIn.learner()))
                .or(() -> withoutRun(handIn, problem));
    }

    private Optional<AttemptResult> withoutRun(HandIn handIn, Problem problem) {
        String name = String.join("\n", handIn.learner(), handIn.exercise(), problem.reason());
        return Optional.ofNullable(latestOfExercise.get(handIn.exercise()))
                .or(() -> results.template(LessonId.of(handIn.exercise()))
                        .map(blank -> blank.withGradedAt(handIn.source().time())))
                .map(template -> template.withoutRun(
                        handIn.learner(),
                        UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                                .toString(),
                        GradingTask.seed(seed, handIn.learner(), handIn.exercise()),
                        problem.reason(),
                        problem.blame()));
    }
}
