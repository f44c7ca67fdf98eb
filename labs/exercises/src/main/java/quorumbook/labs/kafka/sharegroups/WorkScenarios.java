package quorumbook.labs.kafka.sharegroups;

import static quorumbook.labs.kit.WorkerGroup.PROCESSED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.OrdinaryTopic;
import quorumbook.labs.kit.RecordHandler;
import quorumbook.labs.kit.ShareGroup;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;

/** The scenarios for the learner's worker, each with a new topic and share group. A task is a record, named after its offset. */
final class WorkScenarios implements KafkaFaults.Service {
    private static final int BATCH = 5;
    private static final int ATTEMPTS = 5;
    private static final int FAILING_IN_BACKLOG = 60;

    private static final Call NEVER_FAILING_HANDLER = RecordHandler.failing(List.of(), Map.of());

    private final Case run;
    private final ShareGroup group;
    private final WorkerGroup workers;
    private final String topic;
    private final Worker firstWorker;
    private final List<String> tasks = new ArrayList<>();
    private volatile boolean crashed;

    WorkScenarios(Case run) throws Exception {
        this.run = run;
        this.workers = new WorkerGroup(run, run.unique(run.given("topic")));
        this.group = ShareGroup.create(run, workers.id());
        // Create the topic after the group, so that a broker that serves the topic has also applied the group's
        // settings.
        this.topic = Topics.fresh(run, "case", 1);
        this.firstWorker = workers.member("worker 1");
    }

    /** The varied tasks fail once, and so do many of a backlog. Long pauses after those failures let the locks expire. */
    static void ordinaryTasks(Case run) throws Exception {
        WorkerGroup workers = new WorkerGroup(run, run.unique(run.given("topic")));
        ShareGroup group = ShareGroup.create(run, workers.id());
        OrdinaryTopic topic = new OrdinaryTopic(run, run.data(), 1);
        Map<String, Integer> failures = new HashMap<>();
        run.data().values().forEach(value -> failures.put(value, 1));
        topic.values().stream().limit(FAILING_IN_BACKLOG).forEach(value -> failures.put(value, 1));
        workers.member("worker 1")
                .start(Call.of("work", topic.name(), workers.id(), RecordHandler.failing(List.of(), failures)));
        topic.awaitProcessed(workers);
        group.awaitNoLag(
                workers,
                new TopicPartition(topic.name(), 0),
                () -> run.step(
                        "more records arrive", () -> Topics.append(run.bench(), topic.name(), 1, List.of("late"))),
                () -> false);
        List<String> done = new ArrayList<>(topic.processed());
        done.removeIf("late"::equals);
        run.data().expectSame("no task is done twice", topic.values(), done);
    }

    void keepOneWorkerBusy() throws Exception {
        overtakeFirstWorker();
        run.step("worker 1 continues", firstWorker::release);
        expectDoneExcept();
    }

    /** Kills worker 1 in its first task. Worker 2 must then accept that task, although it has already completed newer tasks. */
    void killBusyWorker() throws Exception {
        overtakeFirstWorker();
        workers.forget(tasks.get(0));
        run.step("worker 1 is killed inside the handler", () -> crashAfter(Duration.ZERO));
        expectDoneExcept();
    }

    private void overtakeFirstWorker() throws Exception {
        append(1);
        start(firstWorker.holdAt(report -> report.what().equals(PROCESSED)), NEVER_FAILING_HANDLER);
        workers.awaitProcessed(tasks);
        Worker second = workers.member("worker 2");
        run.step(
                "worker 1 stays inside the handler; worker 2 starts, and tasks arrive",
                () -> start(second, NEVER_FAILING_HANDLER));
        workers.await("worker 2", "doing tasks", Worker.CALL_TIMEOUT, () -> {
            // Append a task on each retry, since a fetch of worker 1 may still be waiting at the broker and take a
            // task.
            append(1);
            return Eventually.holds(
                            Duration.ofSeconds(1),
                            () -> workers.lastReport(second, PROCESSED).isPresent())
                    ? "doing tasks"
                    : "it has got no task";
        });
    }

    void failSomeTasks() throws Exception {
        append(BATCH);
        // The second invalid task fails with a transient error first, so its permanent error occurs only in a retry.
        List<String> invalid = List.of(tasks.get(1), tasks.get(2));
        start(firstWorker, RecordHandler.failing(invalid, Map.of(tasks.get(2), 1, tasks.get(3), ATTEMPTS - 1)));
        expectDoneExcept(invalid.toArray(String[]::new));
        int calls = run.evidence().reports(RecordHandler.PERMANENT_ERROR).size();
        run.expect(
                calls == invalid.size(),
                "each of the invalid tasks {0} causes one permanent error",
                "these tasks caused {1} permanent errors in total",
                invalid,
                calls);
        List<String> repeated = WorkerGroup.repeated(WorkerGroup.processed(run.evidence()));
        run.expect(repeated.isEmpty(), "no task is done twice", "these were repeated: {0}", repeated);
    }

    void failTwoTasksForever() throws Exception {
        append(BATCH);
        String failing = tasks.get(1);
        run.step(
                "a second task with the value {0} arrives",
                () -> Topics.append(run.bench(), topic, 1, List.of(failing)), failing);
        start(firstWorker, RecordHandler.failing(List.of(), Map.of(failing, Integer.MAX_VALUE)));
        expectDoneExcept(failing);
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> run.evidence().reports(RecordHandler.TRANSIENT_ERROR).size(),
                attempts -> attempts >= 2 * ATTEMPTS,
                "each of the two tasks with the value {1} gets five attempts",
                "the two tasks got only {0} attempts in total",
                failing);
    }

    void crashAnywhere() throws Exception {
        Disturbance inHandler = Disturbance.changeAt("worker 1 is killed inside this call of the handler", report -> {
                    workers.forget(report.details());
                    // This leaves time for an asynchronous acknowledgement to reach the broker, even if it is queued
                    // behind a fetch.
                    crashAfter(Duration.ofMillis(700));
                })
                .where(report -> !crashed);
        run.disturb(
                firstWorker,
                inHandler.duringReport(PROCESSED),
                inHandler.duringReport(RecordHandler.TRANSIENT_ERROR),
                Disturbance.change(
                                "worker 1 is killed before its next acknowledgement arrives",
                                () -> crashAfter(Duration.ZERO))
                        .beforeRequest()
                        .where(request -> !crashed));
        append(BATCH);
        start(
                firstWorker,
                run.hasFailed(ShareGroups.RETRIED)
                        ? NEVER_FAILING_HANDLER
                        : RecordHandler.failing(List.of(), Map.of(tasks.get(2), 2)));
        // Waiting for zero lag is not enough: a program that acknowledges too early has no lag while it is still
        // working.
        workers.awaitProcessed(tasks, () -> crashed);
        awaitNoLag(() -> crashed);
        run.stopDisturbing();
        if (crashed) {
            append(1);
            run.step("worker 2 starts", () -> start(workers.member("worker 2"), NEVER_FAILING_HANDLER));
        }
        expectDoneExcept();
    }

    private void crashAfter(Duration delay) throws Exception {
        crashed = true;
        run.pauseForProgram(delay, "the program goes on before it crashes");
        workers.crash(firstWorker, member -> true);
    }

    private void expectDoneExcept(String... failing) throws Exception {
        awaitNoLag(() -> false);
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> tasks.stream()
                        .filter(task -> !List.of(failing).contains(task) && !workers.hasProcessed(List.of(task)))
                        .toList(),
                List::isEmpty,
                "each task that can succeed is done",
                "these have left the queue, and are not done: {0}");
    }

    @Override
    public WorkerGroup group() {
        return workers;
    }

    @Override
    public Worker first() {
        return firstWorker;
    }

    @Override
    public Call call(Worker worker, String instance) {
        return Call.of("work", topic, workers.id(), NEVER_FAILING_HANDLER);
    }

    @Override
    public void append() throws Exception {
        append(BATCH);
    }

    @Override
    public void awaitDone(BooleanSupplier excused) throws Exception {
        // A worker that has thrown may keep its tasks until their locks expire.
        run.await(
                Worker.CALL_TIMEOUT.plus(ShareGroup.LOCK_DURATION),
                () -> tasks.stream()
                        .filter(task -> !workers.hasProcessed(List.of(task)))
                        .toList(),
                missing -> missing.isEmpty() || excused.getAsBoolean(),
                "each record is processed",
                "these are missing: {0}");
    }

    private void awaitNoLag(BooleanSupplier excused) throws Exception {
        group.awaitNoLag(
                workers, new TopicPartition(topic, 0), () -> run.step("more records arrive", () -> append(1)), excused);
    }

    private void start(Worker worker, Call handler) throws Exception {
        worker.start(Call.of("work", topic, workers.id(), handler));
    }

    private void append(int count) throws Exception {
        List<String> batch = IntStream.range(tasks.size(), tasks.size() + count)
                .mapToObj(offset -> "task-" + offset)
                .toList();
        tasks.addAll(batch);
        Topics.append(run.bench(), topic, 1, batch);
    }
}
