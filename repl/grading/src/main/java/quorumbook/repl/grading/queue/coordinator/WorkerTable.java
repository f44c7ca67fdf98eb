package quorumbook.repl.grading.queue.coordinator;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.repl.grading.queue.JobResult;
import quorumbook.repl.grading.queue.WorkerStatus;
import quorumbook.repl.grading.result.Engine;

/** The workers that have contacted the coordinator. This table does not assign jobs: the share group does. Not thread-safe. */
public final class WorkerTable {
    /** A worker that sends no status for this long counts as absent. */
    static final Duration STATUS_TIMEOUT = WorkerStatus.INTERVAL.multipliedBy(4);

    private static final int MAX_NAME_LENGTH = 64;

    private final CoordinatorListener listener;
    private final InstantSource clock;
    private final Map<String, Entry> workers = new TreeMap<>();
    private Duration timeWithWorkers = Duration.ZERO;
    private Instant lastTick;

    /**
     * @param judged how many of the worker's results were recorded
     * @param withoutSandbox how many of those results were judged without a sandbox
     * @param jobs the labels of the jobs that it holds
     */
    public record Row(String name, boolean present, int judged, int withoutSandbox, List<String> jobs) {}

    private static final class Entry {
        private boolean present;
        private Instant lastStatusAt = Instant.EPOCH;
        private List<String> jobs = List.of();
        private int judged;
        private int withoutSandbox;
    }

    WorkerTable(CoordinatorListener listener, InstantSource clock) {
        this.listener = listener;
        this.clock = clock;
        lastTick = clock.instant();
    }

    void update(WorkerStatus status) {
        String name = printable(status.worker());
        if (status.refusal().isPresent()) {
            listener.warn(
                    "Worker " + name + " takes no jobs: " + status.refusal().get());
            return;
        }
        Entry worker = entry(name);
        boolean present = status.slots() > 0;
        if (present != worker.present) {
            listener.info(
                    "Worker " + name + (present ? " joined, and judges " + status.slots() + " at a time." : " left."));
        }
        worker.present = present;
        worker.lastStatusAt = clock.instant();
        worker.jobs = status.jobs();
    }

    void countResult(JobResult result) {
        Entry worker = entry(printable(result.worker()));
        worker.judged++;
        if (result.record().result().engine().sandbox().equals(Engine.NO_SANDBOX)) {
            worker.withoutSandbox++;
        }
    }

    /** Updates the time with workers present, and marks a worker as absent if its status is overdue. */
    void tick() {
        Instant now = clock.instant();
        if (anyPresent()) {
            timeWithWorkers = timeWithWorkers.plus(Duration.between(lastTick, now));
        }
        lastTick = now;
        workers.forEach((name, worker) -> {
            if (worker.present && worker.lastStatusAt.plus(STATUS_TIMEOUT).isBefore(now)) {
                worker.present = false;
                worker.jobs = List.of();
                listener.warn("Worker " + name + " has been silent for " + STATUS_TIMEOUT.toSeconds()
                        + " s. Other workers get its jobs.");
            }
        });
    }

    boolean anyPresent() {
        return workers.values().stream().anyMatch(worker -> worker.present);
    }

    /** The ids of the jobs that the workers report they are judging. */
    Set<String> heldJobIds() {
        return workers.values().stream().flatMap(worker -> worker.jobs.stream()).collect(Collectors.toSet());
    }

    /** The total time during which at least one worker was present. */
    Duration timeWithWorkers() {
        return timeWithWorkers;
    }

    /** @param label gives the label for a job's id, if the job is still pending */
    List<Row> rows(Function<String, Optional<String>> label) {
        return workers.entrySet().stream()
                .map(each -> new Row(
                        each.getKey(),
                        each.getValue().present,
                        each.getValue().judged,
                        each.getValue().withoutSandbox,
                        each.getValue().jobs.stream()
                                .flatMap(id -> label.apply(id).stream())
                                .toList()))
                .toList();
    }

    private Entry entry(String name) {
        return workers.computeIfAbsent(name, any -> new Entry());
    }

    /** Sanitises the name, because it comes from another machine and is shown in a progress line that is redrawn. */
    private static String printable(String name) {
        String clean = name.replaceAll("[^\\p{L}\\p{N}._-]", "?");
        return clean.substring(0, Math.min(clean.length(), MAX_NAME_LENGTH));
    }
}
