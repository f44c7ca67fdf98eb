package quorumbook.repl.grading.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.ExtendedCheck;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.store.AttemptKey;
import quorumbook.repl.grading.store.RunInput;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.runtime.JavaLevelNotes;

/**
 * Stores grading results in a {@link Store}, and decides whether a stored result can be reused.
 *
 * @param sandbox the kind of sandbox in which the learner's code runs
 * @param timeLimit how long one submission may run
 * @param rejudgingVersion the running version, if rejudging was requested. All unknown results are then graded again, and so are failures
 *     that another version found or whose code uses a newer Java level.
 */
public record ReceiptResultStore(
        Store store, CourseContent content, String sandbox, Duration timeLimit, Optional<String> rejudgingVersion)
        implements Grading.ResultStore {

    public ReceiptResultStore(Store store, CourseContent content, String sandbox, Duration timeLimit) {
        this(store, content, sandbox, timeLimit, Optional.empty());
    }

    /**
     * The stored result for the task, if it can be reused. Infrastructure failures and most unknown results are not reused: for example, a
     * Docker engine that was down may be up again.
     */
    @Override
    public Optional<AttemptResult> finished(GradingTask gradingTask) {
        AttemptKey attemptKey = new AttemptKey(
                gradingTask.learner(),
                gradingTask.exercise().toString(),
                gradingTask.sha256(),
                gradingTask.seed(),
                sandbox,
                Optional.of(timeLimit));
        return store.finished(attemptKey)
                .filter(result ->
                        result.engine().course().equals(content.customFolder().map(CourseFolder::digest)))
                .filter(result -> result.trouble().isEmpty() || result.blame() != Blame.INFRASTRUCTURE)
                .filter(result -> !isUnknown(result)
                        || (rejudgingVersion.isEmpty() && isPermanentlyUnknown(attemptKey, gradingTask)))
                .filter(result -> !gradingTask.extended() || !lacksExtendedVerdict(result))
                .filter(result -> !isFailureToRejudge(result));
    }

    private static boolean isUnknown(AttemptResult result) {
        return result.verdict() == Outcome.UNKNOWN || result.hasUndecidedCheck();
    }

    /**
     * Whether the submission itself causes the unknown verdict, for example by stopping all servers. This is assumed if two runs of
     * {@code grade} give exactly the same reasons, no reason is an overloaded machine, and the exercise does not compare timings. Reasons
     * are stored only as English text, so this looks for "busy", the word that all built-in checks use for overload.
     */
    private boolean isPermanentlyUnknown(AttemptKey attemptKey, GradingTask gradingTask) {
        List<List<String>> reasons = store.attemptsAt(attemptKey).stream()
                .limit(2)
                .map(result -> result.checks().stream()
                        .filter(check -> check.verdict() == Outcome.UNKNOWN)
                        .map(check -> check.id() + " " + check.why())
                        .toList())
                .toList();
        return reasons.size() == 2
                && reasons.get(0).equals(reasons.get(1))
                && reasons.get(0).stream().noneMatch(reason -> reason.contains("busy"))
                && !content.lab(gradingTask.exercise()).orElseThrow().comparesTimings();
    }

    private boolean isFailureToRejudge(AttemptResult result) {
        boolean usesNewerJava = result.limits().stream().anyMatch(JavaLevelNotes::isJavaLevelNote);
        return result.failsOrdinaryCheck()
                && rejudgingVersion
                        .filter(running ->
                                usesNewerJava || !running.equals(result.engine().version()))
                        .isPresent();
    }

    /** Whether the extended check is unknown, or has not run although the ordinary checks passed. Only a pass reaches that check. */
    private static boolean lacksExtendedVerdict(AttemptResult result) {
        return result.verdict() == (result.check(ExtendedCheck.ID).isPresent() ? Outcome.UNKNOWN : Outcome.PASS);
    }

    /** Like {@link #finished}, but accepts any sandbox, because each worker of a queue chooses its own sandbox. */
    public Optional<AttemptResult> finishedInAnySandbox(GradingTask gradingTask) {
        return Stream.of(Engine.CONTAINER, Engine.CHROOT, Engine.NO_SANDBOX)
                .flatMap(each -> new ReceiptResultStore(store, content, each, timeLimit, rejudgingVersion)
                        .finished(gradingTask).stream())
                .findFirst();
    }

    @Override
    public void store(GradingTask gradingTask, GradedRun graded) throws IOException {
        storeRecord(gradingTask, graded.record());
    }

    /** Stores a run that was graded in another process. */
    public void storeRecord(GradingTask gradingTask, RunRecord run) throws IOException {
        String clusterDescription =
                content.lab(gradingTask.exercise()).orElseThrow().cluster().describe();
        store.save(run, new RunInput(clusterDescription, Optional.of(gradingTask.text()), Optional.of(timeLimit)));
    }
}
