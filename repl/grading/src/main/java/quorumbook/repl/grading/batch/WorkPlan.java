package quorumbook.repl.grading.batch;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.grading.imports.HandIn;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Verdicts;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.store.Store;

/** Lists the grading tasks of a run. */
record WorkPlan(GradeClass gradeClass, Store store) {
    /**
     * Returns a task for each submission that the command was given, and for any other submission that has no verdict. A task whose verdict
     * is still valid is skipped later. Judged submissions of earlier commands are normally not listed, so a change of options, such as a
     * missing {@code --trust}, does not cause them to be judged again.
     *
     * @param seed the seed of the whole run. Each attempt's seed is derived from it, unless the submission answers questions about the
     *     values of another seed.
     */
    List<GradingTask> tasks(long seed, boolean rejudges) {
        GradeRequest request = gradeClass.request();

        Set<String> wanted = new HashSet<>(request.wantedExercises());
        wanted.addAll(gradeClass.downloadedExercises());
        Predicate<HandIn> isRequested = each -> wanted.contains(each.exercise())
                && (request.submissions().isEmpty() ? rejudges : gradeClass.isAdded(each.source()));
        Map<Import, List<HandIn>> byImport = gradeClass.toJudge().stream()
                .filter(each -> isRequested.test(each) || lacksVerdict(each))
                .collect(Collectors.groupingBy(HandIn::source, LinkedHashMap::new, Collectors.toList()));
        Set<GradingTask> tasks = new LinkedHashSet<>();
        for (Map.Entry<Import, List<HandIn>> each : byImport.entrySet()) {
            Map<String, String> texts = gradeClass
                    .work()
                    .imports()
                    .texts(
                            each.getKey(),
                            each.getValue().stream().map(HandIn::textSha256).collect(Collectors.toSet()));
            each.getValue()
                    .forEach(handIn ->
                            tasks.add(task(handIn, Objects.requireNonNull(texts.get(handIn.textSha256())), seed)));
        }
        return List.copyOf(tasks);
    }

    private GradingTask task(HandIn handIn, String text, long seed) {
        GradeRequest request = gradeClass.request();
        LessonId exercise = LessonId.of(handIn.exercise());
        long attemptSeed = Submission.answeredSeed(
                        request.content().lab(exercise).orElseThrow(), text)
                .orElse(GradingTask.seed(seed, handIn.receiptKey(), handIn.exercise()));
        return new GradingTask(handIn.receiptKey(), exercise, text, handIn.textSha256(), attemptSeed)
                .withExtended(request.rubric().asksForExtended(handIn.exercise()));
    }

    private boolean lacksVerdict(HandIn handIn) {
        return Verdicts.stored(handIn, store).isEmpty();
    }

    /** @throws IllegalArgumentException if the teacher's files have changed so that the stored results no longer suffice */
    void requireJudged(GradeRequest judgedRequest) {
        GradeRequest request = gradeClass.request();
        boolean lacksExtended = request.wantedExercises().stream()
                .anyMatch(id -> request.rubric().asksForExtended(id)
                        && !judgedRequest.rubric().asksForExtended(id));
        if (lacksExtended || gradeClass.toJudge().stream().anyMatch(this::lacksVerdict)) {
            throw new IllegalArgumentException(
                    Message.of(
                            "The term or the rubric now counts work that has not been judged. Press Ctrl-C in the terminal, and repeat the grade command."));
        }
    }
}
