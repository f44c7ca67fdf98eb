package quorumbook.repl.grading.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.ExtendedCheck;
import quorumbook.repl.course.Book;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.store.RunInput;
import quorumbook.repl.grading.store.RunRecord;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.store.Task;

/**
 * Verdicts kept in an output folder, each with what it rests on.
 *
 * @param sandbox what the learner's code is locked in
 * @param timeLimit how long one submission may run
 * @param rejudgingVersion the running version, if all unknown results are judged again, and the failures that another version found
 */
public record StoreLedger(Store store, Book book, String sandbox, Duration timeLimit, Optional<String> rejudgingVersion)
        implements Grading.Ledger {
    private static final String IN_DOUBT =
            "Something was judged earlier, and its receipt was changed since, so nobody can tell what it came to. "
                    + "Grade what was handed in then once more, or delete the receipt's folder.";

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
        return result.failsOrdinaryCheck()
                && rejudgingVersion
                        .filter(running -> !running.equals(result.engine().version()))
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

    /** Stores each of these once, unless an earlier verdict still counts. Returns the results that count. */
    public List<AttemptResult> keepUnjudged(List<NotRun> results, Progress progress) throws IOException {
        Map<String, List<NotRun>> learners = results.stream()
                .collect(Collectors.groupingBy(each -> each.result().learner(), TreeMap::new, Collectors.toList()));
        List<AttemptResult> counted = new ArrayList<>();
        int done = 0;
        for (Map.Entry<String, List<NotRun>> learner : learners.entrySet()) {
            progress.reached(done++, learners.size());
            counted.addAll(keepUnjudged(learner.getKey(), learner.getValue()));
        }
        return counted;
    }

    private List<AttemptResult> keepUnjudged(String learner, List<NotRun> results) throws IOException {
        List<AttemptResult> counted = new ArrayList<>();
        List<AttemptResult> toKeep = new ArrayList<>();
        for (NotRun each : results) {
            AttemptResult result = each.result();
            boolean fallsBack = each.state().keepsEarlierVerdict();
            Optional<AttemptResult> earlier = fallsBack ? store.judged(learner, result.exercise()) : Optional.empty();
            if (earlier.isPresent()) {
                counted.add(earlier.get());
            } else {
                toKeep.add(
                        fallsBack && store.isInDoubt(learner, result.exercise()) ? result.troubled(IN_DOUBT) : result);
            }
        }
        counted.addAll(store.keepUnjudged(learner, toKeep));
        return counted;
    }
}
