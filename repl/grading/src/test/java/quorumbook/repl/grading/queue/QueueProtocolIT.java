package quorumbook.repl.grading.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.repl.grading.queue.coordinator.Coordinator;
import quorumbook.repl.grading.queue.coordinator.PendingJobs;
import quorumbook.repl.grading.queue.worker.QueueWorker;
import quorumbook.repl.grading.queue.worker.WorkerSetup;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.run.RunResult;
import quorumbook.repl.grading.run.Runner;
import quorumbook.repl.grading.store.Store;

/** Coordinators and workers as threads, on a real broker, with runners that need no servers. */
class QueueProtocolIT {
    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Runnable> stops = new CopyOnWriteArrayList<>();
    private final Events coordinator = new Events();
    private TestBroker broker;

    @BeforeEach
    void startBroker() throws InterruptedException {
        broker = new TestBroker(folder.resolve("state"));
    }

    @AfterEach
    void endAll() throws InterruptedException {
        stops.forEach(Runnable::run);
        threads.shutdown();
        boolean ended = threads.awaitTermination(1, TimeUnit.MINUTES);
        broker.close();
        assertThat(ended).isTrue();
    }

    @Test
    void aLargeResultAndAJobLongerThanItsLockGetThroughOnce() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        worker("pc-1", 3, Samples.VERSION, () -> new Samples.Fake() {
            @Override
            public RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
                runs.incrementAndGet();
                Eventually.holds(
                        task.text().equals("slow") ? TestBroker.LOCK.multipliedBy(2) : Duration.ZERO, () -> false);
                return super.run(task, servers);
            }
        });

        List<AttemptResult> results = finish(grade("out", Samples.paper("ana", "slow"), Samples.paper("ben", "large")));

        assertThat(results).extracting(AttemptResult::learner).containsExactly("ben", "ana");
        assertThat(runs).hasValue(2);
        try (Store store = Store.open(folder.resolve("out"))) {
            Path logs = store.receipt(results.get(0).attempt())
                    .orElseThrow()
                    .folder()
                    .resolve("logs");
            Samples.largeLogs()
                    .forEach((server, log) ->
                            assertThat(logs.resolve(server + ".log")).hasContent(log));
        }
    }

    @Test
    void workersOfAnotherVersionOrCourseTakeNoJobsAndSayWhy() throws Exception {
        Events older = worker("older", 1, GraderVersion.of("0.9.0", Samples.BOOK), Samples.Fake::new);
        Events foreign = worker("foreign", 1, new GraderVersion("1.0.0", "aaaaaaaaaaaa"), Samples.Fake::new);
        Future<List<AttemptResult>> grading = grade("out", Samples.paper("ana", "right"));
        await(() -> coordinator.hasSaid("Worker older takes no jobs: the worker has Quorumbook 0.9.0")
                && coordinator.hasSaid("Worker foreign takes no jobs: the worker's course"));
        worker("same", 1, Samples.VERSION, Samples.Fake::new);

        assertThat(finish(grading)).hasSize(1);
        assertThat(older.said)
                .filteredOn(sentence -> sentence.contains("the run has 1.0.0"))
                .hasSize(1);
        assertThat(older.results).isEmpty();
        assertThat(foreign.results).isEmpty();
    }

    @Test
    void aBrokenMachineGivesItsJobToAnother() throws Exception {
        Events broken = worker("broken", 1, Samples.VERSION, () -> {
            throw new ClusterException("The disk is full.");
        });
        Future<List<AttemptResult>> grading = grade("out", Samples.paper("ana", "right"));
        await(() -> broken.hasSaid("Gave ana tree back to the queue: The disk is full."));
        worker("sound", 1, Samples.VERSION, Samples.Fake::new);

        assertThat(finish(grading)).extracting(AttemptResult::verdict).containsExactly(Outcome.PASS);
    }

    @Test
    void topicsThatAreDeletedAreCreatedAgain() throws Exception {
        Future<List<AttemptResult>> grading = grade("out", Samples.paper("ana", "right"));
        await(() -> coordinator.hasSaid("progress"));
        try (QueueAdmin admin = new QueueAdmin(broker.connection())) {
            admin.delete(admin.runs().get(0));
        }
        worker("pc-1", 1, Samples.VERSION, Samples.Fake::new);

        assertThat(finish(grading)).extracting(AttemptResult::verdict).containsExactly(Outcome.PASS);
        assertThat(coordinator.hasSaid("topics are gone")).isTrue();
    }

    @Test
    void twoRunsAreServedBesideTheTopicsOfAKilledOneWithForeignRecords() throws Exception {
        try (QueueAdmin admin = new QueueAdmin(broker.connection());
                Producer<String, byte[]> producer = broker.connection().producer()) {
            admin.create(Samples.RUN);
            producer.send(new ProducerRecord<>(Samples.RUN.jobs().topic(), "typed at a console".getBytes(UTF_8)))
                    .get();
        }
        Future<List<AttemptResult>> monday = grade("monday", Samples.paper("ana", "right"));
        Future<List<AttemptResult>> friday = grade("friday", Samples.paper("ana", "wrong"));
        Events worker = worker("pc-1", 2, Samples.VERSION, Samples.Fake::new);

        assertThat(finish(monday)).extracting(AttemptResult::verdict).containsExactly(Outcome.PASS);
        assertThat(finish(friday)).extracting(AttemptResult::verdict).containsExactly(Outcome.FAIL);
        assertThat(worker.hasSaid("not a job")).isTrue();
        assertThat(broker.runs()).containsExactly(Samples.RUN);
    }

    private Events worker(String name, int slots, GraderVersion version, Supplier<Runner> runners) {
        Events events = new Events();
        QueueWorker worker = new QueueWorker(
                broker.connection(),
                new WorkerSetup(name, slots, version, Samples.BOOK, Samples.results("none"), limit -> runners.get()),
                events);
        stops.add(worker::stop);
        Future<?> unused = threads.submit(() -> {
            worker.run();
            return null;
        });
        return events;
    }

    private Future<List<AttemptResult>> grade(String name, GradingTask... papers) {
        Path out = folder.resolve(name);
        return threads.submit(() -> {
            try (Store store = Store.open(out)) {
                PendingJobs pending = new PendingJobs(
                        List.of(papers),
                        new ReceiptResultStore(store, Samples.BOOK, "none", Samples.LIMIT),
                        Samples.results("none"),
                        Samples.VERSION,
                        Clock.systemUTC());
                Coordinator running = new Coordinator(
                        broker.connection(), pending, Samples.VERSION, RunTopics.folderId("here", out), coordinator);
                stops.add(running::stop);
                running.run();
                return pending.results();
            }
        });
    }

    private static List<AttemptResult> finish(Future<List<AttemptResult>> grading) throws Exception {
        return grading.get(TestBroker.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private void await(Callable<Boolean> condition) throws InterruptedException {
        assertThat(Eventually.holds(TestBroker.TIMEOUT, condition))
                .as(coordinator.said.toString())
                .isTrue();
    }
}
