package quorumbook.labs.zookeeper.scheduler;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Worker;

/**
 * Tracks which worker runs which task, and remembers the first change that breaks a rule. A persistent watch reports all changes in the
 * server's order, so a wrong assignment is seen even if the master undoes it at once.
 */
final class TaskTracker {
    private final Case run;
    private final Jobs jobs;
    private final ZooKeeper client;
    private volatile boolean missedEvents;
    private volatile Optional<Runnable> violation = Optional.empty();

    // Guarded by this.
    private final Set<String> unfinishedTasks = new TreeSet<>();
    private final Set<String> liveWorkers = new HashSet<>();
    private final Set<String> assignFolders = new TreeSet<>();
    private final Set<String> possiblyUnnoticedWorkers = new HashSet<>();
    private final Set<String> workersNoticedAtNextChange = new HashSet<>();
    private final Map<String, String> lastWorkerByTask = new HashMap<>();

    private TaskTracker(Case run, Jobs jobs) throws InterruptedException {
        this.run = run;
        this.jobs = jobs;
        this.client = run.bench().zooKeeper();
    }

    static TaskTracker start(Case run, Jobs jobs) throws KeeperException, InterruptedException {
        TaskTracker tracker = new TaskTracker(run, jobs);
        tracker.client.addWatch(jobs.root(), tracker::process, AddWatchMode.PERSISTENT_RECURSIVE);
        run.closeAtEnd(() -> tracker.client.removeAllWatches(jobs.root(), Watcher.WatcherType.Any, true));
        return tracker;
    }

    /** Waits until all changes so far are processed. The sync callback runs after the watch events that preceded its reply. */
    void catchUp() throws InterruptedException {
        CountDownLatch answered = new CountDownLatch(1);
        client.sync(
                jobs.root(),
                (code, path, context) -> {
                    if (code == KeeperException.Code.OK.intValue()) {
                        answered.countDown();
                    }
                },
                null);
        if (!answered.await(Worker.CALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS) || missedEvents) {
            throw new ClusterException("The lab's workers lost their connection to ZooKeeper. Is the machine busy?");
        }
    }

    /** Returns the unfinished tasks that no live worker runs. Empty while no worker is alive. */
    synchronized List<String> waitingTasks() {
        return unfinishedTasks.stream()
                .filter(task -> !liveWorkers.isEmpty() && workerOf(task).isEmpty())
                .toList();
    }

    synchronized List<String> foldersOfDeadWorkers() {
        return assignFolders.stream()
                .filter(worker -> !liveWorkers.contains(worker) && !possiblyUnnoticedWorkers.contains(worker))
                .toList();
    }

    /** Lets this worker's folder remain for now, because a master can miss a worker that joins and dies between two requests. */
    synchronized void mayGoUnnoticed(String worker) {
        possiblyUnnoticedWorkers.add(worker);
    }

    /**
     * Ends the exemptions of {@link #mayGoUnnoticed} at the next change of the workers. That change makes a master read the workers again,
     * and the master must then find all folders that exist now.
     */
    synchronized void mastersAreIdle() {
        workersNoticedAtNextChange.addAll(possiblyUnnoticedWorkers);
    }

    synchronized Optional<String> workerOf(String task) {
        return Optional.ofNullable(lastWorkerByTask.get(task)).filter(liveWorkers::contains);
    }

    synchronized boolean isBusy(String worker) {
        return unfinishedTasks.stream().anyMatch(task -> worker.equals(lastWorkerByTask.get(task)));
    }

    boolean sawViolation() {
        return violation.isPresent();
    }

    void expectNoViolation() throws InterruptedException {
        catchUp();
        if (sawViolation()) {
            // The failure report must show the master's request, whose reply may arrive after the tracker's watch
            // event.
            run.settle();
            violation.ifPresent(Runnable::run);
        }
    }

    private synchronized void process(WatchedEvent event) {
        if (event.getType() == EventType.None) {
            missedEvents = true;
        } else {
            String path = event.getPath().substring(jobs.root().length()).replaceFirst("^/", "");
            List<String> names = List.of(path.split("/", 3));
            if (names.size() > 1) {
                process(event, names);
            }
        }
    }

    private void process(WatchedEvent event, List<String> names) {
        switch (names.get(0)) {
            case Jobs.ASSIGN -> assignChanged(event, names);
            case Jobs.TASKS -> {
                boolean isSubmission = event.getType() == EventType.NodeCreated && names.size() == 2;
                expectSimulatedChange(isSubmission || jobs.caused(event), names);
                update(unfinishedTasks, names.get(1), event);
            }
            case Jobs.WORKERS -> {
                expectSimulatedChange(jobs.caused(event), names);
                possiblyUnnoticedWorkers.removeAll(workersNoticedAtNextChange);
                update(liveWorkers, names.get(1), event);
            }
            case Jobs.DONE -> expectSimulatedChange(jobs.caused(event), names);
            default -> {}
        }
    }

    private void expectSimulatedChange(boolean isSimulatedChange, List<String> names) {
        if (!isSimulatedChange) {
            recordViolation("a master only reads tasks, workers and done", "it changed {0}", String.join("/", names));
        }
    }

    private void assignChanged(WatchedEvent event, List<String> names) {
        String worker = names.get(1);
        if (names.size() == 2) {
            update(assignFolders, worker, event);
        }
        if (!liveWorkers.contains(worker) || jobs.caused(event)) {
            return;
        }
        if (event.getType() == EventType.NodeDeleted) {
            recordViolation(
                    "a live worker keeps its folder and its tasks",
                    "{0} was deleted while {1} was alive",
                    String.join("/", names),
                    worker);
        } else if (event.getType() == EventType.NodeCreated && names.size() == 3) {
            recordAssignment(names.get(2), worker);
        }
    }

    private void recordAssignment(String task, String worker) {
        possiblyUnnoticedWorkers.remove(worker);
        String previousWorker = lastWorkerByTask.put(task, worker);
        // The message names the full path, because a failure report shows the requests whose path occurs in the
        // message.
        String path = jobs.path(Jobs.ASSIGN, worker, task);
        if (previousWorker == null) {
            if (!unfinishedTasks.contains(task)) {
                recordViolation(
                        "an assignment has the name of its task",
                        "{1} got {0}, and there is no such task",
                        task,
                        worker);
            }
        } else if (!unfinishedTasks.contains(task)) {
            recordViolation(
                    "no finished task runs again",
                    "your master created {0}, although {1} had finished that task",
                    path,
                    previousWorker);
        } else if (liveWorkers.contains(previousWorker)) {
            recordViolation(
                    "each task runs on one worker",
                    "your master assigned a task while {1} was running it, by creating {0}",
                    path,
                    previousWorker);
        }
    }

    private void recordViolation(String expected, String actual, Object... arguments) {
        if (violation.isEmpty()) {
            violation = Optional.of(() -> run.expect(false, expected, actual, arguments));
        }
    }

    private static void update(Set<String> existing, String name, WatchedEvent event) {
        if (event.getType() == EventType.NodeDeleted) {
            existing.remove(name);
        } else {
            existing.add(name);
        }
    }
}
