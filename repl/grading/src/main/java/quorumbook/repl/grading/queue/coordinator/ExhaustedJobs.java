package quorumbook.repl.grading.queue.coordinator;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueAdmin;

/**
 * Finds the jobs that have reached their delivery limit, which Kafka does not report. A worker stores its result before it accepts a job,
 * so a job that the share group has finished and that has no result will never get one. Not thread-safe.
 */
final class ExhaustedJobs {
    private final Map<String, Long> offsets;
    private boolean wasDrained;

    /** @param offsets of the published jobs, by id */
    ExhaustedJobs(Map<String, Long> offsets) {
        this.offsets = offsets;
    }

    /**
     * The pending jobs that the share group has finished. The caller must still read any unread results before it gives these jobs up.
     *
     * @param heldJobIds the ids of the jobs that the workers report they are judging
     */
    List<Job> candidates(List<Job> pending, Optional<QueueAdmin.Backlog> backlog, Set<String> heldJobIds) {
        // Require the unfinished count to be zero twice: the broker computes it from two numbers that concurrent
        // acknowledgements change.
        boolean isDrained = backlog.filter(known -> known.unfinished() <= 0).isPresent();
        boolean allFinished = isDrained && wasDrained;
        wasDrained = isDrained;
        // The stored start offset is one acknowledgement behind, so it never passes the last job.
        // We know that the last job is finished only when the count of unfinished jobs is zero.
        long finishedBelow = backlog.map(QueueAdmin.Backlog::finishedBelow).orElse(0L);
        return pending.stream()
                .filter(job -> offsets.getOrDefault(job.id(), Long.MAX_VALUE) < finishedBelow
                        || (allFinished && !heldJobIds.contains(job.id())))
                .toList();
    }
}
