package quorumbook.labs.kafka.rebalances;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.CommonJvm;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;
import quorumbook.labs.probe.GroupStatus;

/** The topic and the group of one case, and the instances of the learner's service that should be running. */
final class Service {
    static final int PARTITIONS = 4;

    /** How long a commit may be delayed, according to the lesson. */
    static final Duration SHORT_DELAY = Duration.ofMillis(500);

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(200);

    final WorkerGroup group;
    private final Case run;
    private final String topic;
    private final CommonJvm jvm;
    private final List<String> values = new ArrayList<>();
    private final List<Worker> runningWorkers = new CopyOnWriteArrayList<>();

    Service(Case run) throws Exception {
        this.run = run;
        this.topic = Topics.fresh(run, "case", PARTITIONS);
        this.jvm = new CommonJvm(run);
        this.group = new WorkerGroup(run, topic);
    }

    Worker start(String name, String instance) throws Exception {
        Worker worker = group.member(name);
        // A system property holds the stop request: "stop" makes this supplier return false, and "soon" does so after
        // one more true.
        Call isRunning = Call.of("String.valueOf", topic + name)
                .as("(java.util.function.BooleanSupplier) () -> System.getProperties().replace({0}, \"soon\", \"stop\")"
                        + " || !\"stop\".equals(System.getProperty({0}))");
        run.step(
                "{0} starts as instance {1}",
                () -> worker.start(Call.of("consume", topic, group.id(), instance, isRunning)),
                worker.name(),
                instance);
        runningWorkers.add(worker);
        return worker;
    }

    /** Makes the program's {@code running} supplier false, and pauses so that another thread of the program can call {@code wakeup()}. */
    void askToStop(Worker worker) throws Exception {
        runningWorkers.remove(worker);
        jvm.evaluate(Call.of("System.setProperty", topic + worker.name(), "stop"));
        Eventually.pause(SHORT_DELAY, "another thread of the program notices the stop");
    }

    /** Lets the program's {@code running} supplier return true only once more, so that the program begins another poll. */
    void askToStopAfterOneMorePoll(Worker worker) throws Exception {
        runningWorkers.remove(worker);
        jvm.evaluate(Call.of("System.setProperty", topic + worker.name(), "soon"));
    }

    /** Waits until the learner's {@code consume} has returned, and then kills the worker. */
    void awaitStopped(Worker worker) throws Exception {
        worker.awaitReturn();
        run.step("{0} has stopped", worker::kill, worker.name());
    }

    void crash(Worker worker, Predicate<GroupStatus.Member> isOfThatWorker) throws Exception {
        runningWorkers.remove(worker);
        group.crash(worker, isOfThatWorker);
    }

    /** Writes {@code count} records to the first {@code partitions} partitions in turn, and returns their values. */
    List<String> append(int count, int partitions) throws Exception {
        List<String> batch = IntStream.range(0, count)
                .mapToObj(each -> "video" + (values.size() + each) + "-p" + each % partitions)
                .toList();
        values.addAll(batch);
        Topics.append(run.bench(), topic, partitions, batch);
        return batch;
    }

    /** Writes a new record to each partition, and waits for all records. Any repeated processing comes before the new records. */
    void awaitAllProcessed() throws Exception {
        awaitProcessed(append(PARTITIONS, PARTITIONS), Worker.CALL_TIMEOUT, () -> false);
        awaitProcessed(values, Worker.REACTION_TIMEOUT, () -> false);
    }

    void awaitProcessed(List<String> expected, Duration timeout, BooleanSupplier excused) throws Exception {
        await(
                timeout,
                () -> expected.stream()
                        .filter(value -> !group.hasProcessed(List.of(value)))
                        .toList(),
                missing -> missing.isEmpty() || excused.getAsBoolean(),
                "each record is processed",
                "these are missing: {0}");
    }

    List<GroupStatus.Member> members() throws Exception {
        Eventually.pause(PROBE_INTERVAL, "the probes must not load the broker");
        return group.state().members();
    }

    /** The partitions of each member, as the coordinator describes them. */
    List<List<Integer>> assignment() throws Exception {
        return members().stream()
                .map(GroupStatus.Member::numbers)
                .sorted(Comparator.comparing(List::toString))
                .toList();
    }

    /** Like {@link Case#await}, but the case also fails as soon as an instance ends without being asked to stop. */
    <T> T await(Duration timeout, Callable<T> value, Predicate<T> condition, String expected, String actual)
            throws Exception {
        T last = run.await(
                timeout,
                value,
                seen -> condition.test(seen)
                        || runningWorkers.stream()
                                .anyMatch(worker -> worker.end().isPresent()),
                expected,
                actual);
        for (Worker worker : runningWorkers) {
            if (worker.end().isPresent()) {
                worker.awaitReturn();
                run.expect(false, "consume runs until it is asked to stop", "it has returned");
            }
        }
        return last;
    }
}
