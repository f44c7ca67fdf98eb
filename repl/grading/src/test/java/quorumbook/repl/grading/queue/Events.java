package quorumbook.repl.grading.queue;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import quorumbook.repl.grading.queue.coordinator.CoordinatorListener;
import quorumbook.repl.grading.queue.coordinator.WorkerTable;
import quorumbook.repl.grading.queue.worker.WorkerListener;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradingProgress;

/** Keeps what a coordinator or a worker says. */
public final class Events implements CoordinatorListener, WorkerListener {
    public final List<String> said = new CopyOnWriteArrayList<>();
    public final List<AttemptResult> results = new CopyOnWriteArrayList<>();

    public boolean hasSaid(String words) {
        return said.stream().anyMatch(sentence -> sentence.contains(words));
    }

    @Override
    public void progress(GradingProgress progress, List<WorkerTable.Row> workers) {
        said.add("progress");
    }

    @Override
    public void recorded(AttemptResult result) {
        results.add(result);
    }

    @Override
    public void joined(long jobs) {
        said.add("joined " + jobs);
    }

    @Override
    public void judged(Job job, AttemptResult result) {
        results.add(result);
    }

    @Override
    public void info(String sentence) {
        said.add(sentence);
    }

    @Override
    public void warn(String sentence) {
        said.add(sentence);
    }
}
