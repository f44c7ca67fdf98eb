package quorumbook.repl.grading.queue.worker;

import java.util.HashSet;
import java.util.Set;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.run.GradedRun;

/** Distinguishes a broken machine from a job that fails everywhere: only a broken machine fails several different jobs in a row. */
final class MachineFaults {
    private static final int MAX_FAILED_JOBS_IN_A_ROW = 3;

    /** From this delivery count on, an infrastructure failure becomes the job's result, so that the teacher sees the reason. */
    private static final int LAST_DELIVERY = 3;

    private final Set<String> failedJobIds = new HashSet<>();

    /** Whether the job should go back to the queue, for another worker to try. */
    synchronized boolean shouldRelease(Job job, GradedRun graded, int deliveries) {
        if (graded.outcome().evidence().isPresent()) {
            failedJobIds.clear();
            return false;
        }
        failedJobIds.add(job.id());
        if (failedJobIds.size() >= MAX_FAILED_JOBS_IN_A_ROW) {
            throw new QueueException("This worker stops, because it could not judge " + MAX_FAILED_JOBS_IN_A_ROW
                    + " different jobs in a row. Other workers will get them. quorumbook doctor may tell what is wrong here. The last reason: "
                    + graded.result().trouble().orElse("none"));
        }
        return deliveries < LAST_DELIVERY;
    }
}
