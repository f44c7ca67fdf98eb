package quorumbook.repl.grading.run;

import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.machine.Resources;
import quorumbook.lessons.LessonId;

/** Runs one submission at a time. {@link SubmissionRunner} does it on real servers; tests simulate it. */
public interface Runner extends AutoCloseable {
    enum Servers {
        /** The previous submission's servers if they can be verified as clean, or else new servers. */
        REUSED,
        NEW
    }

    RunResult run(GradingTask task, Servers servers) throws InterruptedException;

    /**
     * Runs a submission without a retry.
     *
     * @throws ClusterException if the run was not judged
     */
    default RunEvidence runOnce(LessonId exercise, String submission, long seed) throws InterruptedException {
        return runOnce(GradingTask.of("", exercise, submission, seed));
    }

    default RunEvidence runOnce(GradingTask task) throws InterruptedException {
        RunResult result = run(task, Servers.REUSED);
        if (result instanceof RunResult.NotJudged failure) {
            throw new ClusterException(Resources.withShortage(failure.reason()));
        }
        return result.evidence().orElseThrow();
    }

    /** False during an outage, such as a restart of the Docker engine. */
    default boolean canStartServers() {
        return true;
    }

    /** Stops the runner's servers and JVMs. */
    @Override
    void close();
}
