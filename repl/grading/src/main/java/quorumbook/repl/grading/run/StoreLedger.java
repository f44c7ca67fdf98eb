package quorumbook.repl.grading.run;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.ExtendedCheck;
import quorumbook.repl.course.Book;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.store.RunInput;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.store.Task;
import quorumbook.repl.runtime.JavaLevelNotes;

/**
 * Verdicts kept in an output folder, each with what it rests on.
 *
 * @param sandbox what the learner's code is locked in
 * @param timeLimit how long one submission may run
 * @param rejudgingVersion the running version, if all unknown results are judged again, and the failures that another version found or that use newer Java
 */
public record StoreLedger(Store store, Book book, String sandbox, Duration timeLimit, Optional<String> rejudgingVersion)
        implements Grading.Ledger {

    public StoreLedger(Store store, Book book, String sandbox, Duration timeLimit) {
        this(store, book, sandbox, timeLimit, Optional.empty());
    }

    /** Trouble of ours is not finished: an engine that was down may be up again. Nor are most unknown results. */
    @Override
    public Optional<AttemptResult> finished(Paper paper) {
        Task task = new Task(
                paper.learner(),
                paper.exercise().toString(),
                paper.sha256(),
                paper.seed(),
                sandbox,
                Optional.of(timeLimit));
        return store.finished(task)
                .filter(result -> result.engine().course().equals(book.course().map(CourseFolder::digest)))
                .filter(result -> result.trouble().isEmpty() || result.blame() != Blame.INFRASTRUCTURE)
                .filter(result -> !isUnknown(result) || (rejudgingVersion.isEmpty() && isUnknownForGood(task, paper)))
                .filter(result -> !paper.extended() || !lacksExtendedVerdict(result))
                .filter(result -> !isFailureToRejudge(result));
    }

    private static boolean isUnknown(AttemptResult result) {
        return result.verdict() == Outcome.UNKNOWN || result.hasUndecidedCheck();
    }

    /**
     * A submission can cause an unknown itself, such as by stopping all servers. That shows when two runs of {@code grade} give the very
     * same reasons. A result stores a reason only as English text, in which all our checks call an overloaded machine "busy".
     */
    private boolean isUnknownForGood(Task task, Paper paper) {
        List<List<String>> reasons = store.attemptsAt(task).stream()
                .limit(2)
                .map(result -> result.checks().stream()
                        .filter(check -> check.verdict() == Outcome.UNKNOWN)
                        .map(check -> check.id() + " " + check.why())
                        .toList())
                .toList();
        return reasons.size() == 2
                && reasons.get(0).equals(reasons.get(1))
                && reasons.get(0).stream().noneMatch(reason -> reason.contains("busy"))
                && !book.lab(paper.exercise()).orElseThrow().comparesTimings();
    }

    private boolean isFailureToRejudge(AttemptResult result) {
        boolean usesNewerJava = result.limits().stream().anyMatch(JavaLevelNotes::isOne);
        return result.failsOrdinaryCheck()
                && rejudgingVersion
                        .filter(running ->
                                usesNewerJava || !running.equals(result.engine().version()))
                        .isPresent();
    }

    /** A submission that has not passed the ordinary check would not reach the extended one in another run either. */
    private static boolean lacksExtendedVerdict(AttemptResult result) {
        return result.verdict() == (result.check(ExtendedCheck.ID).isPresent() ? Outcome.UNKNOWN : Outcome.PASS);
    }

    /** For a run whose workers each choose their own sandbox. */
    public Optional<AttemptResult> finishedInAnySandbox(Paper paper) {
        return Stream.of(Engine.CONTAINER, Engine.NO_SANDBOX)
                .flatMap(each ->
                        new StoreLedger(store, book, each, timeLimit, rejudgingVersion).finished(paper).stream())
                .findFirst();
    }

    @Override
    public void keep(Paper paper, GradedRun graded) throws IOException {
        keep(paper, graded.record());
    }

    /** The same for a paper that was judged in another process. */
    public void keep(Paper paper, RunRecord run) throws IOException {
        String shape = book.lab(paper.exercise()).orElseThrow().cluster().describe();
        store.keep(run, new RunInput(shape, Optional.of(paper.text()), Optional.of(timeLimit)));
    }
}
