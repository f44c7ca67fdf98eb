package quorumbook.repl.grading.queue.worker;

import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.result.AttemptResult;

/** Receives the events of a queue worker. It is called from several threads. */
public interface WorkerListener {
    /** Called when the worker joins a run, with the number of the run's unfinished jobs. */
    void joined(long jobs);

    /** Called when the broker has stored this result. */
    void judged(Job job, AttemptResult result);

    void info(String sentence);

    /** Reports a problem that may need the attention of the worker's operator. */
    void warn(String sentence);
}
