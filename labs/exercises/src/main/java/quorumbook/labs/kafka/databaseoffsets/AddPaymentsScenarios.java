package quorumbook.labs.kafka.databaseoffsets;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Database;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;
import quorumbook.labs.probe.GroupStatus;

/**
 * The scenarios that test the learner's {@code addPayments} consumers, each with its own topic, group and database. A zombie is a consumer
 * that was paused, lost its partitions to a successor, and then continues.
 */
final class AddPaymentsScenarios implements KafkaFaults.Service {
    private static final String EXPECTED = "the totals are {1}";
    private static final String ACTUAL = "they are {0}";
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);
    private static final Duration REST_OF_A_BATCH = Duration.ofMillis(300);
    private static final Duration ASYNC_COMMIT = Duration.ofMillis(100);

    private final Case run;
    private final Payments payments;
    private final Database database;
    private final WorkerGroup group;
    private final Worker first;
    private final ClientLink link;
    private final List<Worker> liveConsumers = new CopyOnWriteArrayList<>();
    private int consumerCount;
    private volatile boolean faultInjected;
    private volatile boolean zombieResumed;

    AddPaymentsScenarios(Case run) throws Exception {
        this(run, new Payments(run));
    }

    AddPaymentsScenarios(Case run, Payments payments) throws Exception {
        this.run = run;
        this.payments = payments;
        this.database = new Database(run, payments.table());
        this.group = new WorkerGroup(run, payments.topic());
        this.first = nextConsumer();
        this.link = first.link(NodeId.kafka(1));
    }

    void runAlone() throws Exception {
        addTwoBatches();
        group.await(
                "the number of members",
                "1",
                Worker.REACTION_TIMEOUT,
                () -> Integer.toString(group.state().members().size()));
    }

    /** Crashes only before requests. A crash after a request is the same as a crash before the next one, or as the final restart. */
    void crashAnywhere() throws Exception {
        run.disturb(
                first,
                Disturbance.change("consumer 1 is killed before its next request", this::killAll)
                        .beforeRequest());
        addTwoBatches();
        restart();
    }

    void addWaitingPayments() throws Exception {
        start(first);
        awaitTotals(() -> false);
    }

    /** Crashes before the first statement that names this account. */
    void crashAt(String account) throws Exception {
        Disturbance crash = Disturbance.change("consumer 1 is killed before its next request", () -> {
            run.pauseForProgram(ASYNC_COMMIT, "a commit that does not wait arrives");
            killAll();
        });
        run.disturbAlways(
                first,
                crash.beforeRequest()
                        .where(request -> Database.isStatement(request)
                                && request.details().contains(account)));
        start(first);
        awaitTotals(() -> faultInjected);
        run.stopDisturbing();
        restart();
    }

    void pauseAnywhere() throws Exception {
        run.disturb(first, pauseBeforeAStatement());
        addTwoBatches();
        if (faultInjected) {
            replaceAndResume(nextConsumer());
            finishWithoutZombie();
        }
    }

    /** Pauses before the first write that names this account. The successor then adds the same payments. */
    void pauseAt(String account) throws Exception {
        run.disturbAlways(
                first,
                pauseBeforeAStatement()
                        .where(request -> !request.operation().equals("SELECT")
                                && request.details().contains(account)));
        start(first);
        awaitTotals(() -> faultInjected);
        run.stopDisturbing();
        replaceAndResume(nextConsumer());
        finishWithoutZombie();
    }

    /** Resumes the zombie at each SQL statement of its successor. Their batches overlap, and the zombie may write first. */
    void continueAnywhere() throws Exception {
        addTwoBatches();
        run.disturbAlways(first, pauseBeforeAStatement());
        payments.append(0, 1);
        awaitTotals(() -> faultInjected);
        run.stopDisturbing();
        Worker second = nextConsumer();
        run.disturb(
                second,
                Disturbance.change("consumer 1 continues", this::resume)
                        .beforeRequest()
                        .where(Database::isStatement));
        replaceAndResume(second);
        finishWithoutZombie();
    }

    /** Kills the zombie first, because otherwise it could fetch and add the records that its successor has dropped. */
    private void finishWithoutZombie() throws Exception {
        liveConsumers.remove(first);
        group.crash(first, member -> false);
        awaitTotals(this::anyHasEnded);
        restart();
    }

    /** Pauses an idle consumer. It fetches nothing until it rejoins, so its state is outdated when its rebalance listener runs. */
    AddPaymentsScenarios pauseWhileIdle() throws Exception {
        addTwoBatches();
        run.step("consumer 1 is paused, and loses its partitions", this::pause);
        link.lag().begin();
        replaceAndResume(nextConsumer());
        return this;
    }

    /** Kills the successor, because otherwise its rebalance listener could repair what the zombie's listener has written. */
    AddPaymentsScenarios killSuccessor() throws Exception {
        group.crash(liveConsumers.remove(1), member -> true);
        return this;
    }

    void rejoin() throws Exception {
        try {
            link.pass();
        } catch (ClusterException nothingWasHeld) {
            // Harmless: the proxy forwards again anyway. A consumer that sleeps between polls may have sent no request
            // to hold back.
        }
        awaitMembers(member -> true);
        link.lag().end();
        awaitMembers(member -> !member.partitions().isEmpty());
        run.step("more payments arrive", () -> payments.append(0, 1));
        awaitTotals(this::anyHasEnded);
        restart();
    }

    /** The zombie does not have to join again, so a timeout is not a failure. */
    private void awaitMembers(Predicate<GroupStatus.Member> counted) throws InterruptedException {
        run.bench()
                .patience()
                .quiet(
                        Worker.REACTION_TIMEOUT,
                        () -> Eventually.holds(PROBE_INTERVAL, this::anyHasEnded)
                                || group.state().members().stream()
                                                .filter(counted)
                                                .count()
                                        == liveConsumers.size());
    }

    /** Uses two batches, since a program may insert a row for the first and update it for the second. Two payments are equal. */
    private void addTwoBatches() throws Exception {
        payments.append(0, 0, 1);
        start(first);
        awaitTotals(() -> faultInjected);
        if (!faultInjected) {
            payments.append(0);
            awaitTotals(() -> faultInjected);
        }
        run.stopDisturbing();
    }

    private Disturbance pauseBeforeAStatement() {
        return Disturbance.change("consumer 1 is paused, and loses its partitions", this::pause)
                .beforeRequest()
                .where(request -> Database.isStatement(request) && !faultInjected);
    }

    /** Simulates a pause by holding back all requests of the first consumer, because a worker in a shared JVM cannot be paused. */
    private void pause() throws Exception {
        faultInjected = true;
        database.pause(first);
        link.delay(Duration.ofHours(1));
        group.evict(first, member -> true);
    }

    /** Starts the successor and resumes the zombie's database access. The zombie's traffic to the broker is still held back. */
    private void replaceAndResume(Worker second) throws Exception {
        startSuccessor(second);
        // The successor may be unable to finish while the paused consumer holds a lock, so a timeout is not a failure.
        run.bench()
                .patience()
                .quiet(
                        Worker.REACTION_TIMEOUT,
                        () -> totals().equals(payments.expectedTotals())
                                || zombieResumed
                                || database.isBlocked(second)
                                || second.end().isPresent());
        run.stopDisturbing();
        if (!zombieResumed) {
            run.step("consumer 1 continues", this::resume);
        }
        run.settle();
        awaitTotals(() -> true);
    }

    private void resume() throws InterruptedException {
        zombieResumed = true;
        database.resume(first);
        run.pauseForProgram(REST_OF_A_BATCH, "the zombie writes what it has polled");
    }

    /** Replaces all consumers with a new one, because only that shows whether the stored offsets agree with the totals. */
    private void restart() throws Exception {
        killAll();
        startSuccessor(nextConsumer());
        awaitTotals(() -> false);
    }

    private void killAll() throws Exception {
        faultInjected = true;
        for (Worker consumer : List.copyOf(liveConsumers)) {
            liveConsumers.remove(consumer);
            // Remove the members from the group only after the last kill, because a running consumer would join again.
            group.crash(consumer, member -> liveConsumers.isEmpty());
        }
    }

    /** Writes new payments, and starts the successor. Once it has added them, any repetition of older records has happened. */
    private void startSuccessor(Worker next) throws Exception {
        payments.append(0, 1);
        run.step("{0} starts; the totals are {1}", () -> start(next), next.name(), database.query(Payments.TOTALS));
    }

    private Worker nextConsumer() {
        Worker consumer = group.member("consumer " + ++consumerCount);
        liveConsumers.add(consumer);
        return consumer;
    }

    private void start(Worker consumer) throws Exception {
        consumer.start(call(consumer, consumer.name()));
    }

    /** Waits for the expected totals. Once {@code mayBeIncomplete} is true, totals that are too low are accepted, but never too high. */
    private void awaitTotals(BooleanSupplier mayBeIncomplete) throws Exception {
        String expected = payments.expectedTotals();
        String actual = run.await(
                Worker.CALL_TIMEOUT,
                this::totals,
                totals -> totals.equals(expected)
                        || payments.isExceededBy(totals)
                        || anyHasEnded()
                        || mayBeIncomplete.getAsBoolean(),
                EXPECTED,
                ACTUAL,
                expected);
        for (Worker consumer : liveConsumers) {
            if (consumer.end().isPresent() && !mayBeIncomplete.getAsBoolean()) {
                consumer.awaitReturn();
                run.expect(false, "addPayments keeps running", "it has returned");
            }
        }
        run.expect(!payments.isExceededBy(actual), EXPECTED, ACTUAL, actual, expected);
    }

    @Override
    public WorkerGroup group() {
        return group;
    }

    @Override
    public Worker first() {
        return first;
    }

    @Override
    public Call call(Worker worker, String instance) {
        return Call.of("addPayments", payments.topic(), group.id(), database.dataSourceFor(worker));
    }

    @Override
    public void append() throws Exception {
        payments.append(0, 0, 1);
    }

    @Override
    public void awaitDone(BooleanSupplier mayBeIncomplete) throws Exception {
        // In the extended scenarios of KafkaFaults, the first consumer may end with an exception.
        liveConsumers.remove(first);
        awaitTotals(mayBeIncomplete);
    }

    /** Spares ROLLBACK from the fault, because a real database discards the transaction even if the rollback throws. */
    @Override
    public Disturbance whileProcessing(Disturbance fault) {
        return fault.beforeRequest()
                .where(request ->
                        Database.isStatement(request) && !request.operation().equals("ROLLBACK"));
    }

    private boolean anyHasEnded() {
        return liveConsumers.stream().anyMatch(consumer -> consumer.end().isPresent());
    }

    private String totals() throws Exception {
        Eventually.pause(PROBE_INTERVAL, "the queries must not load the database");
        return database.query(Payments.TOTALS);
    }
}
