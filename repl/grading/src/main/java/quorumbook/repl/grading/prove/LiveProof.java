package quorumbook.repl.grading.prove;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.SearchListener;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.run.GradedRun;
import quorumbook.repl.grading.run.Grading;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.grading.run.WorkList;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerRun;
import quorumbook.repl.proof.ProofResult;
import quorumbook.repl.proof.ProofResult.Status;
import quorumbook.repl.runtime.AppContext;

/**
 * Runs an author's right and wrong answers on real servers. The grader schedules, limits and retries them exactly like a class's
 * submissions.
 *
 * @param jobs how many answers run at the same time, each on its own cluster
 * @param walks extends each fault search that uses random walks (cases with random faults) up to this number of walks
 */
public record LiveProof(AppContext app, CourseContent content, int jobs, int walks) {
    /** The time limit for one answer, including the start of its servers. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private static final Duration TIME_PER_WALK = Duration.ofSeconds(5);

    /** With at least this many answers, building the class data sharing (CDS) archives saves more start-up time than it takes. */
    private static final int ANSWERS_WORTH_ARCHIVES = 20;

    private static final int TRANSCRIPT_LINES = 30;

    /**
     * Reports each answer once, as soon as it is judged. The listener is called by one thread at a time.
     *
     * @throws ClusterException if servers cannot be started
     * @throws IOException if the listener throws; it has that exception's message
     */
    public void run(List<Answer> answers, Consumer<ProofResult> listener) throws IOException, InterruptedException {
        if (answers.size() >= ANSWERS_WORTH_ARCHIVES) {
            buildArchives(answers);
        }
        // Retry an answer if only the lesson's example commands did not behave as expected. On a busy machine a correct
        // command can fail once, such as the first request to a server that is still starting. A wrong command fails
        // the second time too.
        Queue<Answer> toRetry = new ConcurrentLinkedQueue<>();
        grade(answers, result -> {
            if (result.isAsDeclared() && !result.withLessonLinesCompared().isAsDeclared()) {
                toRetry.add(result.answer());
            } else {
                listener.accept(result);
            }
        });
        grade(List.copyOf(toRetry), listener);
    }

    private void buildArchives(List<Answer> answers) {
        app.chosenRuntime()
                .backend()
                .warm(
                        app.run(),
                        answers.stream()
                                .flatMap(answer -> answer.lab().cluster().nodes().stream())
                                .map(NodeSpec::software)
                                .collect(Collectors.toSet()));
    }

    public static GradingTask task(Answer answer) {
        return GradingTask.of(answer.name(), answer.exercise(), answer.text(), answer.seed())
                .withExtended(answer.isExtended());
    }

    private static AnswerRun runOf(String runtime, RunEvidence evidence) {
        Stream<String> failed = evidence.failed().entrySet().stream()
                .map(input -> input.getKey() + "  "
                        + input.getValue().lines().findFirst().orElse(""));
        return new AnswerRun(
                runtime,
                evidence.took(),
                Stream.concat(failed, evidence.limits().stream()).toList(),
                evidence.report().history());
    }

    private void grade(List<Answer> answers, Consumer<ProofResult> listener) throws IOException, InterruptedException {
        Map<GradingTask, Answer> tasks =
                answers.stream().collect(Collectors.toMap(LiveProof::task, Function.identity()));
        Supplier<String> runtime = app.chosenRuntime().backend()::name;
        Jobs parallel = Jobs.requested(jobs, tasks.size());
        Grading grading = new Grading(
                new Collector(tasks, runtime, listener),
                new Results(content, new Engine("prove", "", "", "", runtime.get(), "none", ""), Clock.systemUTC()),
                () -> runner(parallel),
                TIMEOUT.plus(TIME_PER_WALK.multipliedBy(walks)),
                Grading.ProgressListener.NONE);
        int judged = grading.grade(
                        List.copyOf(tasks.keySet()), parallel.count(), WorkList.ClusterKinds.of(content, parallel))
                .size();
        if (grading.outageReason().isPresent()) {
            throw new ClusterException(grading.outageReason().get());
        }
        if (judged < tasks.size()) {
            throw new InterruptedException("stopped after %d of %d answers".formatted(judged, tasks.size()));
        }
    }

    private SubmissionRunner runner(Jobs parallel) {
        SubmissionRunner runner = SubmissionRunner.withoutSandbox(app, content).withSparesFor(parallel);
        runner.followSearches(new SearchListener() {
            @Override
            public int walks() {
                return walks;
            }
        });
        return runner;
    }

    /** Replaces the grades folder: nothing is stored, and every result goes to the listener. */
    private static final class Collector implements Grading.ResultStore {
        private final Map<GradingTask, Answer> answers;
        private final Supplier<String> runtime;
        private final Consumer<ProofResult> listener;

        Collector(Map<GradingTask, Answer> answers, Supplier<String> runtime, Consumer<ProofResult> listener) {
            this.answers = answers;
            this.runtime = runtime;
            this.listener = listener;
        }

        @Override
        public Optional<AttemptResult> finished(GradingTask task) {
            return Optional.empty();
        }

        @Override
        public synchronized void store(GradingTask task, GradedRun graded) throws IOException {
            try {
                listener.accept(result(Objects.requireNonNull(answers.get(task)), graded));
            } catch (RuntimeException e) {
                // The grader would turn a RuntimeException into an unknown verdict and continue, but it stops on an
                // IOException.
                throw new IOException(e.getMessage(), e);
            }
        }

        private ProofResult result(Answer answer, GradedRun graded) {
            Optional<String> trouble = graded.result().trouble();
            if (trouble.isPresent()) {
                return new ProofResult(answer, Status.UNKNOWN, trouble.get(), Optional.empty());
            }
            RunEvidence evidence = graded.outcome().evidence().orElseThrow();
            ProofResult result = ProofResult.of(answer, runOf(runtime.get(), evidence));
            if (result.isAsDeclared()) {
                return graded.record().discarded().isPresent()
                        ? result.with(Status.AS_DECLARED, "It ran twice, because one run was inconclusive.")
                        : result;
            }
            List<String> output = evidence.transcript().lines().toList();
            List<String> last = output.subList(Math.max(0, output.size() - TRANSCRIPT_LINES), output.size());
            return result.with(
                    result.status(),
                    "%s\nSeed %d, servers as %s. The output ended with:\n%s"
                            .formatted(result.detail(), answer.seed(), runtime.get(), String.join("\n", last)));
        }
    }
}
