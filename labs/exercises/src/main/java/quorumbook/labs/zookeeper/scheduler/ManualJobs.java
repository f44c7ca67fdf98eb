package quorumbook.labs.zookeeper.scheduler;

import static quorumbook.labs.kit.RunningSystem.require;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Project;
import quorumbook.labs.kit.RunningSystem;
import quorumbook.labs.kit.Trial;

/** Simulates the scheduler's clients and workers for the {@code /system} command. These workers finish their tasks on a timer. */
final class ManualJobs implements AutoCloseable {
    private static final int TASK_SECONDS = 5;

    private final Jobs jobs;
    private final Map<String, Future<?>> workers = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = DaemonThreads.scheduler("quorumbook-scheduler-workers", 1);

    private ManualJobs(RunningSystem system) {
        this.jobs = new Jobs(system.bench(), system.given(Stages.ROOT));
    }

    static Project addActions(Project project) {
        return project.action(
                        "submit COUNT",
                        "submit that many tasks",
                        (system, arguments) -> of(system).submit(arguments.get(0)))
                .action(
                        "add-worker NAME",
                        "add a worker",
                        (system, arguments) -> of(system).addWorker(arguments.get(0)))
                .action(
                        "kill-worker NAME",
                        "kill that worker",
                        (system, arguments) -> of(system).killWorker(arguments.get(0)))
                .action(
                        "tasks",
                        "count the tasks in each state",
                        (system, arguments) -> of(system).countTasks());
    }

    private static ManualJobs of(RunningSystem system) throws Exception {
        return system.resource(ManualJobs.class, () -> new ManualJobs(system));
    }

    private String submit(String count) throws KeeperException, InterruptedException {
        require(count.matches("[1-9][0-9]?"), "{0} is not a number from 1 to 99.", count);
        for (int left = Integer.parseInt(count); left > 0; left--) {
            jobs.submit();
        }
        return Message.of("Tasks submitted: {0}.", count);
    }

    private String addWorker(String name) throws KeeperException, InterruptedException {
        require(
                name.matches("[A-Za-z0-9-]{1,20}"),
                "A worker cannot be named {0}. Use up to 20 letters, digits and hyphens.",
                name);
        require(
                !workers.containsKey(name) && !jobs.children(Jobs.ASSIGN).contains(name),
                "There has been a worker {0} already. Choose a new name.",
                name);
        jobs.addWorker(name);
        workers.put(
                name,
                timer.scheduleWithFixedDelay(
                        () -> attempt(() -> jobs.finishTask(name)), TASK_SECONDS, TASK_SECONDS, TimeUnit.SECONDS));
        return Message.of("Worker {0} has joined.", name);
    }

    private String killWorker(String name) throws KeeperException, InterruptedException {
        require(jobs.children(Jobs.WORKERS).contains(name), "No worker {0} is alive.", name);
        jobs.killWorker(name);
        Optional.ofNullable(workers.get(name)).ifPresent(work -> work.cancel(false));
        return Message.of("Worker {0} is dead.", name);
    }

    private String countTasks() throws KeeperException, InterruptedException {
        // The lock ensures that no worker finishes a task between these reads.
        synchronized (jobs) {
            Set<String> waiting = new HashSet<>(jobs.children(Jobs.TASKS));
            Map<String, Integer> running = new TreeMap<>();
            for (String worker : jobs.children(Jobs.WORKERS)) {
                List<String> tasks = jobs.children(Jobs.ASSIGN, worker);
                tasks.forEach(waiting::remove);
                running.put(worker, tasks.size());
            }
            return Message.of(
                    "Waiting: {0}. Running: {1}. Done: {2}.",
                    waiting.size(), running.toString(), jobs.children(Jobs.DONE).size());
        }
    }

    /** Logs a failure instead of throwing it, because the learner may have stopped the server. */
    private static void attempt(Trial.Action action) {
        try {
            action.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            Unexpected.logFailedPoll("A worker's request failed.", e);
        }
    }

    /** Deletes the workers' znodes explicitly, because they belong to the exercise's session, which stays open. */
    @Override
    public void close() {
        timer.shutdownNow();
        attempt(() -> {
            for (String name : workers.keySet()) {
                jobs.killWorker(name);
            }
        });
    }
}
