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
import quorumbook.repl.course.Book;
import quorumbook.repl.course.CourseFolder;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.store.Evidence;
import quorumbook.repl.grading.store.Progress;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.store.Task;

/**
 * Verdicts kept in an output folder, each with what it rests on.
 *
 * @param sandbox what the learner's code is locked in
 * @param timeLimit how long one submission may run
 */
public record StoreLedger(Store store, Book book, String sandbox, Duration timeLimit) implements Grading.Ledger {
    private static final String IN_DOUBT =
            "Something was judged earlier, and its receipt was changed since, so nobody can tell what it came to. "
                    + "Grade what was handed in then once more, or delete the receipt's folder.";

    /** Trouble of ours is not finished: an engine that was down may be up again. A judge's unknown stands. */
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
                .filter(result -> result.trouble().isEmpty() || result.blame() != Blame.INFRASTRUCTURE);
    }

    /** For a run whose workers each choose their own sandbox. */
    public Optional<AttemptResult> finishedInAnySandbox(Paper paper) {
        return Stream.of(Engine.CONTAINER, Engine.NO_SANDBOX)
                .flatMap(each -> new StoreLedger(store, book, each, timeLimit).finished(paper).stream())
                .findFirst();
    }

    @Override
    public void keep(Paper paper, Tried tried) throws IOException {
        keep(paper, Findings.of(tried));
    }

    /** The same for a paper that was judged in another process. */
    public void keep(Paper paper, Findings findings) throws IOException {
        store.keep(
                findings.result(),
                new Evidence(
                        shape(paper),
                        Optional.of(paper.text()),
                        Optional.of(timeLimit),
                        findings.history(),
                        findings.serverLogs(),
                        findings.other()));
    }

    /**
     * What nobody judged is kept too, once. Who hands in nothing, or a zip that is cut off, loses nothing, though: what they
     * handed in earlier counts, for a class may hand in one exercise after the other, each time in a new folder. Returns what
     * counts, as it is kept.
     */
    public List<AttemptResult> keepUnjudged(List<AttemptResult> results, Progress progress) throws IOException {
        Map<String, List<AttemptResult>> learners = results.stream()
                .collect(Collectors.groupingBy(AttemptResult::learner, TreeMap::new, Collectors.toList()));
        List<AttemptResult> counted = new ArrayList<>();
        int done = 0;
        for (Map.Entry<String, List<AttemptResult>> learner : learners.entrySet()) {
            progress.reached(done++, learners.size());
            counted.addAll(keepUnjudged(learner.getKey(), learner.getValue()));
        }
        return counted;
    }

    private List<AttemptResult> keepUnjudged(String learner, List<AttemptResult> results) throws IOException {
        List<AttemptResult> counted = new ArrayList<>();
        List<AttemptResult> toKeep = new ArrayList<>();
        for (AttemptResult result : results) {
            boolean isNothing = result.trouble()
                    .filter(why -> why.startsWith(AttemptResult.NOTHING_HANDED_IN))
                    .isPresent();
            Optional<AttemptResult> earlier = isNothing ? store.judged(learner, result.exercise()) : Optional.empty();
            if (earlier.isPresent()) {
                counted.add(earlier.get());
            } else {
                toKeep.add(
                        isNothing && store.isInDoubt(learner, result.exercise()) ? result.troubled(IN_DOUBT) : result);
            }
        }
        counted.addAll(store.keepUnjudged(learner, toKeep));
        return counted;
    }

    private String shape(Paper paper) {
        return book.lab(paper.exercise()).orElseThrow().cluster().describe();
    }
}
