package quorumbook.repl.grading.queue.coordinator;

import java.io.IOException;
import quorumbook.repl.grading.queue.JobResult;
import quorumbook.repl.grading.queue.WorkerStatus;
import quorumbook.repl.grading.result.AttemptResult;

/** Applies the workers' messages to the pending jobs and to the table of workers. */
final class Inbox implements ResultReader.Handler {
    private final PendingJobs pending;
    private final WorkerTable workers;
    private final CoordinatorListener listener;
    private final boolean isCurrentRun;

    /** @param isCurrentRun false for the topic of an earlier run, whose statuses are outdated and whose inconclusive results are retried */
    Inbox(PendingJobs pending, WorkerTable workers, CoordinatorListener listener, boolean isCurrentRun) {
        this.pending = pending;
        this.workers = workers;
        this.listener = listener;
        this.isCurrentRun = isCurrentRun;
    }

    @Override
    public void status(WorkerStatus status) {
        if (isCurrentRun) {
            workers.update(status);
        }
    }

    @Override
    public void result(JobResult result) throws IOException {
        AttemptResult judged = result.record().result();
        // Drop an earlier run's result that is undecided or an infrastructure failure, so that the job is judged again.
        if (!isCurrentRun && (judged.blame() == AttemptResult.Blame.INFRASTRUCTURE || judged.hasUndecidedCheck())) {
            return;
        }
        try {
            pending.record(result).ifPresent(recorded -> {
                workers.countResult(result);
                listener.recorded(recorded);
            });
        } catch (IllegalArgumentException e) {
            unreadable(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void unreadable(String why) {
        listener.warn("Ignored a message from a worker (" + why + ").");
    }
}
