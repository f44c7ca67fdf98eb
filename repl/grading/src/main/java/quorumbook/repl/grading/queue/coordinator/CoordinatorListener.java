package quorumbook.repl.grading.queue.coordinator;

import java.util.List;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradingProgress;

/** Receives the progress of a distributed run, on the coordinator's thread. */
public interface CoordinatorListener {
    /** Called about once a second. The elapsed time counts only the periods in which at least one worker was present. */
    void progress(GradingProgress progress, List<WorkerTable.Row> workers);

    /** Called when the receipt of this result has been written to disk. */
    void recorded(AttemptResult result);

    void info(String sentence);

    /** Reports a problem that may need the teacher's attention. */
    void warn(String sentence);
}
