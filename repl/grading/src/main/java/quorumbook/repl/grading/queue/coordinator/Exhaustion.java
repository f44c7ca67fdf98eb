package quorumbook.repl.grading.queue.coordinator;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueAdmin;

/**
 * Finds the jobs that have used up their deliveries, which Kafka tells nobody. A worker stores its result before it accepts
 * a job, so a job that the share group has finished and that has no result will never get one. For one thread.
 */
final class Exhaustion {
    private final Map<String, Long> offsets;
    private boolean wasDrained;

    /** @param offsets of the published jobs, by id */
    Exhaustion(Map<String, Long> offsets) {
        this.offsets = offsets;
    }

    /**
     * The pending jobs that the group has finished. Their results may still be unread.
     *
     * @param held the ids of the jobs that workers say they hold
     */
    List<Job> candidates(List<Job> pending, Optional<QueueAdmin.Backlog> backlog, Set<String> held) {
        // The broker computes the count from two stored numbers that concurrent acknowledgements change, so one reading
        // is not trusted.
        boolean isDrained = backlog.filter(known -> known.unfinished() <= 0).isPresent();
        boolean allFinished = isDrained && wasDrained;
        wasDrained = isDrained;
        // The stored start offset is one acknowledgement behind, so it never passes the last job.
        // We know that the last job is finished only when the count of unfinished jobs is zero.
        long below = backlog.map(QueueAdmin.Backlog::finishedBelow).orElse(0L);
        return pending.stream()
                .filter(job -> offsets.getOrDefault(job.id(), Long.MAX_VALUE) < below
                        || (allFinished && !held.contains(job.id())))
                .toList();
    }
}
