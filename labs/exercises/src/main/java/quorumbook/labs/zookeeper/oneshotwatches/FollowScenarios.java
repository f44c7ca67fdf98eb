package quorumbook.labs.zookeeper.oneshotwatches;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Disturbance.change;
import static quorumbook.labs.kit.Disturbance.earlyWatcher;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.ReportOrder;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.probe.SessionProbe;

/** The scenarios for the learner's {@code follow}. Every rule of the task is checked after each change. */
final class FollowScenarios {
    private static final String VALUE = "value";
    private static final int BURSTS = 45;
    private static final int WALK_STEPS = 15;

    /** Enough writes to exceed the ten extra requests that the task allows, if the program sends one request too many per change. */
    private static final int SINGLE_WRITES = 16;

    private final Case run;
    private final List<String> writtenValues = new CopyOnWriteArrayList<>();
    private final String path;
    private final Worker worker;

    FollowScenarios(Case run) throws Exception {
        this.run = run;
        this.path = run.freshZnode("price", nextValue());
        this.worker = run.worker("subscriber");
    }

    void firstValue() throws Exception {
        worker.start(Call.of("follow", path)).awaitReport(VALUE, newest());
    }

    void singleWrites() throws Exception {
        run.charge(OneShotWatches.NEWEST, this::follow);
    }

    void writesBetweenRequests() throws Exception {
        run.disturb(
                worker, change("another client sets a new value", this::write).repeated(5));
        follow();
    }

    void writesDuringReports() throws Exception {
        run.disturb(
                worker,
                ReportOrder.changeDuring(
                        run, VALUE, "before report returns, another client sets a new value", this::write));
        start();
        expectOrderedReports();
        runAndCheckRules(() -> burst(1));
        expectOrderedReports();
    }

    void nothingChanges() throws Exception {
        singleWrites();
        Polling.expectNone(run, worker);
        run.charge(OneShotWatches.NEWEST, () -> runAndCheckRules(() -> burst(1)));
    }

    void bursts() throws Exception {
        start();
        for (int burst = 0; burst < BURSTS; burst++) {
            burst(burst < SINGLE_WRITES ? 1 : 1 + run.random().nextInt(5));
            worker.awaitThat("the last value reported", newest(), this::newestReport);
            expectTaskRules();
        }
        runAndCheckRules(run::settle);
    }

    void watcherRunsFirst() throws Exception {
        run.disturb(worker, earlyWatcher(worker, "another client sets a new value", this::write));
        follow();
    }

    void randomEvents(Walk walk) throws Exception {
        start();
        walk.action("another client sets a new value", () -> burst(1)).describesItself();
        walk.alsoAtReports(VALUE).spacing(1, 2).run(WALK_STEPS, () -> runAndCheckRules(() -> {}));
    }

    /** The other scenarios find a value's place among the writes by its text, which fails if a value repeats. */
    static void ordinaryValues(Case run) throws Exception {
        OrdinaryData data = run.data();
        List<String> values = new ArrayList<>(data.values());
        if (data.has("the first value is empty")) {
            values.add(0, "");
        }
        String path = data.freshZnode("price");
        Znodes.recreate(run.bench(), path, values.get(0));
        data.raiseVersion(path);
        Worker worker = run.worker("subscriber").prepare().start(Call.of("follow", path));
        for (int index = 0; index < values.size(); index++) {
            String value = values.get(index);
            if (index > 0) {
                run.step(
                        "another client sets the value {0}",
                        () -> run.bench().zooKeeper().setData(path, value.getBytes(UTF_8), -1),
                        OrdinaryData.quoted(value));
            }
            run.converge(
                    worker,
                    "the last value reported",
                    () -> OrdinaryData.quoted(value),
                    () -> worker.lastReport(VALUE).map(OrdinaryData::quoted).orElse("no such report"));
        }
        expectFewRequests(run, worker, values.size());
    }

    /** Injects faults without the request and watch limits: a recovery may need more requests, and an old session may keep its watch. */
    void survivesFaults(ZooKeeperFaults faults) throws Exception {
        faults.expose(worker);
        Recovery.attempt(run, worker, () -> {
            worker.start(Call.of("follow", path));
            awaitNewest();
            faults.whileIdle(worker, () -> burst(1));
            awaitNewest();
            faults.end();
            burst(1);
            awaitNewest();
        });
        expectOnlyValuesRead();
    }

    private void follow() throws Exception {
        start();
        runAndCheckRules(() -> burst(1));
        runAndCheckRules(() -> burst(1));
        runAndCheckRules(run::stopDisturbing);
    }

    private void start() throws Exception {
        runAndCheckRules(() -> {
            worker.prepare().start(Call.of("follow", path));
            if (run.hasFailed(OneShotWatches.FIRST_VALUE)) {
                // The program may report only changes and not the first value, so make a change.
                Polling.expectWatch(run, worker);
                burst(1);
            }
        });
    }

    private void runAndCheckRules(Trial.Action action) throws Exception {
        action.run();
        awaitNewest();
        expectTaskRules();
    }

    private void awaitNewest() throws Exception {
        run.converge(worker, "the last value reported", this::newest, this::newestReport);
    }

    /**
     * Returns the newest value if it was ever reported, and otherwise the last report. If an older value follows it,
     * {@link #expectOnlyValuesRead} then gives a clearer failure than a timeout would.
     */
    private String newestReport() {
        String newest = newest();
        return reports().contains(newest) ? newest : worker.lastReport(VALUE).orElse("no such report");
    }

    private void expectTaskRules() throws Exception {
        run.charge(OneShotWatches.NO_POLLING, () -> Polling.expectWatch(run, worker));
        run.detail(OneShotWatches.NO_POLLING, () -> expectFewRequests(run, worker, writtenValues.size()));
        run.detail(OneShotWatches.VALUES_WERE_READ, this::expectOnlyValuesRead);
        run.detail(
                OneShotWatches.ONE_WATCH,
                () -> run.await(
                        Worker.REACTION_TIMEOUT,
                        () -> SessionProbe.watches(run.cluster()).on(path),
                        watches -> watches == 1,
                        "one watch is on the znode after you have reported its newest value",
                        "there are {0} watches"));
    }

    private static void expectFewRequests(Case run, Worker worker, int writes) {
        run.expect(
                run.requests(worker).size() <= 4 * writes + 10,
                "you send at most 4 requests for each change, and 10 more",
                "your program sent more than that");
    }

    private void expectOnlyValuesRead() {
        List<String> reports = reports();
        int position = 0;
        for (String value : reports) {
            int writeIndex = writtenValues.indexOf(value);
            run.expect(
                    writeIndex >= 0,
                    "you report only values of the znode",
                    "{0} was never written",
                    Typos.visible(value));
            run.expect(
                    writeIndex >= position,
                    "you report values in the order of the writes",
                    "{0} was reported after {1}, which is newer",
                    value,
                    writtenValues.get(position));
            position = writeIndex;
        }
        long reads = worker.link().requests(RequestKind.GET_DATA);
        run.expect(
                reports.size() <= reads,
                "you call report at most once for each read",
                "reports: {0}; reads: {1}",
                reports.size(),
                reads);
    }

    private void expectOrderedReports() throws Exception {
        run.detail(OneShotWatches.VALUES_WERE_READ, () -> ReportOrder.expectFixed(run, worker, VALUE));
    }

    private List<String> reports() {
        return run.evidence().reports(VALUE).stream().map(Event.Reported::value).toList();
    }

    private synchronized void burst(int writes) throws Exception {
        for (int write = 0; write < writes; write++) {
            String value = nextValue();
            run.step("another client sets the value {0}", () -> set(value), value);
        }
    }

    private synchronized void write() throws Exception {
        set(nextValue());
    }

    private void set(String value) throws Exception {
        run.bench().zooKeeper().setData(path, value.getBytes(UTF_8), -1);
    }

    private String nextValue() {
        String value;
        do {
            value = (100 + run.random().nextInt(900)) + "." + (10 + run.random().nextInt(90));
        } while (writtenValues.contains(value));
        writtenValues.add(value);
        return value;
    }

    private String newest() {
        return writtenValues.get(writtenValues.size() - 1);
    }
}
