package quorumbook.repl.grading.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.repl.course.CourseContent;

/**
 * The waiting grading tasks, grouped by the kind of cluster that they need. A worker, which is a grading thread, gets the tasks for its
 * current kind of cluster until no such task is left. Thread-safe.
 */
public final class WorkList {
    private final Map<ClusterKind, Deque<GradingTask>> waiting = new LinkedHashMap<>();
    private final Map<Integer, ClusterKind> kindByWorker = new HashMap<>();
    private final Set<ClusterKind> postponed = new HashSet<>();

    /**
     * A kind of cluster that tasks need.
     *
     * @param maxWorkers how many workers may have such a cluster at the same time; at least 1
     */
    public record ClusterKind(String description, int maxWorkers) {
        static ClusterKind of(ClusterSpec cluster, Jobs jobs) {
            if (cluster instanceof HandInstalled) {
                // In such an exercise the learner starts the servers and chooses their ports, so two submissions may
                // use the same ports.
                return new ClusterKind(cluster.toString(), 1);
            }
            return new ClusterKind(cluster.toString(), jobs.count());
        }
    }

    /** Determines the kind of cluster that a task needs. */
    @FunctionalInterface
    public interface ClusterKinds {
        ClusterKind of(GradingTask task);

        static ClusterKinds of(CourseContent content, Jobs jobs) {
            return task ->
                    ClusterKind.of(content.lab(task.exercise()).orElseThrow().cluster(), jobs);
        }
    }

    WorkList(List<GradingTask> tasks, ClusterKinds kinds) {
        List<GradingTask> sorted = new ArrayList<>(tasks);
        sorted.sort(Comparator.comparing((GradingTask task) -> task.exercise().toString())
                .thenComparing(GradingTask::learner));
        sorted.forEach(task -> waiting.computeIfAbsent(kinds.of(task), any -> new ArrayDeque<>())
                .add(task));
    }

    /** The next task for the worker; empty if no task is waiting, or each waiting kind already has its maximum of workers. */
    synchronized Optional<GradingTask> next(int worker) {
        Optional<ClusterKind> currentKind = Optional.ofNullable(kindByWorker.remove(worker));
        Optional<ClusterKind> kind = currentKind.filter(waiting::containsKey).or(this::chooseKind);
        if (kind.isEmpty()) {
            return Optional.empty();
        }
        kindByWorker.put(worker, kind.get());
        Deque<GradingTask> tasks = tasks(kind.get());
        GradingTask next = tasks.remove();
        if (tasks.isEmpty()) {
            waiting.remove(kind.get());
        }
        return Optional.of(next);
    }

    /** Postpones the worker's current kind of cluster until no other tasks are available. */
    synchronized void postpone(int worker) {
        Optional.ofNullable(kindByWorker.remove(worker)).ifPresent(postponed::add);
    }

    /** Chooses the kind of cluster with the most waiting tasks per worker. Postponed kinds come last. */
    private Optional<ClusterKind> chooseKind() {
        return waiting.keySet().stream()
                .filter(kind -> workersUsing(kind) < kind.maxWorkers())
                .max(Comparator.comparing((ClusterKind kind) -> !postponed.contains(kind))
                        .thenComparingDouble(kind -> tasks(kind).size() / (1.0 + workersUsing(kind))));
    }

    private Deque<GradingTask> tasks(ClusterKind kind) {
        return Objects.requireNonNull(waiting.get(kind));
    }

    private long workersUsing(ClusterKind kind) {
        return kindByWorker.values().stream().filter(kind::equals).count();
    }
}
