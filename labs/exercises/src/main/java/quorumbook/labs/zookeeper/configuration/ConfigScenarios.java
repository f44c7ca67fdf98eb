package quorumbook.labs.zookeeper.configuration;

import static quorumbook.labs.kit.Disturbance.change;
import static quorumbook.labs.kit.Disturbance.disconnection;
import static quorumbook.labs.kit.Disturbance.earlyWatcher;
import static quorumbook.labs.kit.Disturbance.lostReply;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.ReportOrder;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The scenarios for publishers and subscribers. The learner chooses the data's layout, so only their program reads and writes it. */
final class ConfigScenarios {
    private static final String CONFIG = "config";
    private static final int LOST_REQUESTS = 6;
    private static final int WALK_STEPS = 12;

    /** Limits the revisions in a walk (a random scenario), because each new revision number needs a newly compiled call. */
    private static final int WALK_REVISIONS = 6;

    /** The JVM caches boxed integers up to 127. */
    private static final int MANY_REVISIONS = 130;

    private final Case run;
    private final String path;
    private final Worker publisher;
    private final Worker subscriber;
    private final int firstPort;

    /** The settings of each revision, as text. */
    private final List<String> publishedSettings = new CopyOnWriteArrayList<>();

    /** In a walk, the publishers that compete for the next revision, with their settings. */
    private final Map<Worker, Map<String, String>> competingPublishers = new LinkedHashMap<>();

    private boolean hasSubscriber = true;

    ConfigScenarios(Case run) throws Exception {
        this(run, run.freshZnode("config"));
    }

    private ConfigScenarios(Case run, String path) {
        this.run = run;
        this.path = path;
        this.publisher = run.worker("publisher");
        this.subscriber = run.worker("subscriber");
        this.firstPort = 5000 + 10 * run.random().nextInt(400);
    }

    /** Runs without a subscriber if REACHES_ALL or NO_POLLING has failed, so that a known mistake in followConfig does not fail publish. */
    ConfigScenarios forPublishers() {
        hasSubscriber = !run.hasFailed(Configuration.REACHES_ALL) && !run.hasFailed(Configuration.NO_POLLING);
        return this;
    }

    void twoSubscribers() throws Exception {
        publish();
        List<Worker> subscribers = List.of(follow(subscriber), follow(run.worker("subscriber 2")));
        for (int revision = 1; revision <= 4; revision++) {
            if (revision > 1) {
                publish();
            }
            for (Worker each : subscribers) {
                run.converge(each, CONFIG, this::currentSettings);
            }
        }
    }

    void publicationBetweenReads() throws Exception {
        run.disturb(
                subscriber,
                change("the next revision is published", this::publish).repeated(2),
                ReportOrder.changeDuring(
                        run, CONFIG, "before report returns, the next revision is published", this::publish));
        run.charge(Configuration.REACHES_ALL, this::followRevisions);
    }

    void readsBetweenWrites() throws Exception {
        start();
        run.disturb(
                publisher,
                change("the publisher pauses here", () -> Idle.await(subscriber.link()))
                        .on(RequestKind.WRITE));
        run.charge(Configuration.REACHES_ALL, () -> {
            runAndExpectCurrentReport(this::publish);
            runAndExpectCurrentReport(this::publish);
        });
    }

    /** Expects that publish refuses out-of-order revision numbers. Only the number decides, even if the settings are unchanged. */
    void wrongRevisions() throws Exception {
        Worker other = run.worker("publisher 2");
        expectRefusal(other, 2, settings(0));
        start();
        runAndExpectCurrentReport(this::publish);
        for (int revision : List.of(1, 2, 4)) {
            expectRefusal(other, revision, settings(0));
        }
        expectRefusal(other, 2, settings(2));
        runAndExpectCurrentReport(() -> publish(other, settings(2)));
        expectRefusal(publisher, 3, settings(0));
        runAndExpectCurrentReport(this::publish);
    }

    void race() throws Exception {
        Worker other = run.worker("publisher 2");
        start();
        run.interleave(publisher, publishCall(2, settings(2)), other, publishCall(2, settings(3)));
        List<String> results = List.of(publisher.awaitReturn(), other.awaitReturn());
        expectOneWinner(results);
        runAndExpectCurrentReport(() ->
                publishedSettings.add(settings(2 + results.indexOf("true")).toString()));
    }

    /** Drops a write or its reply. {@code publish} may throw; if it returns, its result must tell whether the settings were replaced. */
    void lostWrite() throws Exception {
        publish();
        run.disturb(publisher, lostRequest().on(RequestKind.WRITE), lostReply().on(RequestKind.WRITE));
        Event.Called call = publisher.tryCall(publishCall(2, settings(2)));
        run.stopDisturbing();
        if (hasSubscriber && call.end() == Event.CallEnd.RETURNED) {
            String expected = settings(call.value().equals("true") ? 2 : 1).toString();
            follow(subscriber.prepare());
            run.await(
                    Worker.REACTION_TIMEOUT,
                    this::lastReport,
                    expected::equals,
                    "publish throws, or returns whether it has replaced the settings",
                    "it returned {1} for {2}, but a new subscriber reports {0}",
                    call.value(),
                    settings(2).toString());
        }
    }

    /** Drops a write while a second publisher competes. The second call need not return, as it may wait for the first call's lock. */
    void lostWriteInARace() throws Exception {
        publish();
        Worker other = run.worker("publisher 2").prepare();
        Trial.Action compete = () ->
                other.start(publishCall(2, settings(3))).awaitEnd(run.bench().patience(), Idle.MOMENT.multipliedBy(4));
        run.disturb(
                publisher,
                disconnection("this request is lost, and publisher 2 publishes the same revision", compete)
                        .beforeRequest()
                        .on(RequestKind.WRITE)
                        .where(request -> !run.wasDisturbed()));
        String result = publisher.tryCall(publishCall(2, settings(2))).value();
        run.stopDisturbing();
        if (run.wasDisturbed() && result.equals("true") && other.end().isPresent()) {
            expectOneWinner(List.of(result, other.awaitReturn()));
        }
    }

    void disconnectionWhileIdle() throws Exception {
        start();
        runAndExpectCurrentReport(() -> subscriber.cutOff(this::publish));
        runAndExpectCurrentReport(() -> subscriber.cutOff(this::publish));
        runAndExpectCurrentReport(this::publish);
    }

    void lostReads() throws Exception {
        run.disturb(
                subscriber,
                lostRequest().on(RequestKind.READ).repeated(LOST_REQUESTS),
                disconnection("this reply is lost, and the next revision is published", this::publish)
                        .on(RequestKind.READ));
        followRevisions();
    }

    void nothingChanges() throws Exception {
        start();
        runAndExpectCurrentReport(this::publish);
        Polling.expectNone(run, subscriber, CONFIG, Configuration.REACHES_ALL);
        run.charge(Configuration.REACHES_ALL, () -> runAndExpectCurrentReport(this::publish));
    }

    void watcherRunsFirst() throws Exception {
        run.disturb(subscriber, earlyWatcher(subscriber, "the next revision is published", this::publish));
        start();
        run.stopDisturbing();
        runAndExpectCurrentReport(() -> run.pauseForProgram(Idle.MOMENT, "the delayed thread reports"));
    }

    void walk(Walk walk) throws Exception {
        start();
        for (Worker each : List.of(publisher, run.worker("publisher 2").prepare())) {
            walk.action("{0} starts to publish the next revision", () -> compete(walk, each), each.name())
                    .when(() -> publishedSettings.size() < WALK_REVISIONS
                            && (!competingPublishers.containsKey(each) || haveAllEnded()))
                    .weight(5);
        }
        walk.fault(subscriber, lostRequest().on(RequestKind.READ));
        walk.fault(subscriber, lostReply().on(RequestKind.READ));
        walk.alsoAtReports(CONFIG).spacing(1, 2).run(WALK_STEPS, () -> runAndExpectCurrentReport(this::awaitWinner));
    }

    static void ordinarySettings(Case run) throws Exception {
        // The starter's encode uses these two characters.
        OrdinaryData data = run.data().reserving(",=");
        ConfigScenarios scenario = new ConfigScenarios(run, data.freshZnode("config"));
        if (data.has("there are more than 127 revisions")) {
            scenario.publishManyRevisions();
        }
        scenario.start();
        List<Map<String, String>> revisions = new ArrayList<>(List.of(data.entries()));
        data.values().forEach(value -> revisions.add(Map.of("motd", value)));
        if (data.has("a revision has no settings")) {
            revisions.add(1, Map.of());
        }
        for (Map<String, String> settings : revisions) {
            scenario.runAndExpectCurrentReport(() -> scenario.publish(scenario.publisher, new TreeMap<>(settings)));
        }
    }

    /** One call publishes them all, because each new revision number in a call would have to be compiled. */
    private void publishManyRevisions() throws Exception {
        Map<String, String> settings = settings(0);
        publishedSettings.addAll(Collections.nCopies(MANY_REVISIONS, settings.toString()));
        Call each = Call.of("publish", path, new Call("revision", "revision"), settings);
        publisher.call(
                each.as("{ for (int revision = 1; revision <= %d; revision++) {0}; }".formatted(MANY_REVISIONS)));
    }

    void subscriberSurvives(ZooKeeperFaults faults) throws Exception {
        publish();
        faults.expose(subscriber);
        Recovery.attempt(run, subscriber, () -> {
            runAndExpectCurrentReport(() -> follow(subscriber));
            runAndExpectCurrentReport(() -> faults.whileIdle(subscriber, this::publish));
            faults.end();
            runAndExpectCurrentReport(this::publish);
        });
    }

    /** Publishes under faults. Whether that call returns or throws, it must not block a second publisher. */
    void publisherSurvives(ZooKeeperFaults faults) throws Exception {
        publish();
        faults.expose(publisher);
        Optional<String> result = Recovery.call(run, publisher, publishCall(2, settings(2)));
        faults.end();
        Worker other = run.worker("publisher 2");
        String otherResult = other.call(publishCall(2, settings(3)));
        result.ifPresent(own -> expectOneWinner(List.of(own, otherResult)));
        expectAccepted(3, other.call(publishCall(3, settings(3))));
    }

    private void compete(Walk walk, Worker worker) throws Exception {
        if (haveAllEnded()) {
            awaitWinner();
        }
        int revision = publishedSettings.size() + 1;
        // The second publisher has the same keys with other values.
        Map<String, String> settings = settings(revision + 30 * competingPublishers.size());
        competingPublishers.put(worker, settings);
        walk.awaitRequest(worker.start(publishCall(revision, settings)));
    }

    private boolean haveAllEnded() {
        return competingPublishers.keySet().stream()
                .allMatch(worker -> worker.end().isPresent());
    }

    private void awaitWinner() throws Exception {
        if (competingPublishers.isEmpty()) {
            return;
        }
        List<String> results = new ArrayList<>();
        for (Worker worker : competingPublishers.keySet()) {
            results.add(worker.awaitReturn());
        }
        if (results.size() == 1) {
            expectAccepted(publishedSettings.size() + 1, results.get(0));
        } else {
            run.charge(Configuration.PUBLISHED_ONCE, () -> expectOneWinner(results));
        }
        publishedSettings.add(List.copyOf(competingPublishers.values())
                .get(results.indexOf("true"))
                .toString());
        competingPublishers.clear();
    }

    private void followRevisions() throws Exception {
        start();
        runAndExpectCurrentReport(this::publish);
        runAndExpectCurrentReport(run::stopDisturbing);
        runAndExpectCurrentReport(this::publish);
    }

    private void start() throws Exception {
        publish();
        if (!hasSubscriber) {
            return;
        }
        runAndExpectCurrentReport(() -> follow(subscriber.prepare()));
        run.charge(Configuration.NO_POLLING, () -> Polling.expectWatch(run, subscriber));
    }

    private Worker follow(Worker worker) throws Exception {
        return worker.start(Call.of("followConfig", path));
    }

    private void runAndExpectCurrentReport(Trial.Action action) throws Exception {
        action.run();
        if (!hasSubscriber) {
            return;
        }
        run.converge(subscriber, "the last report", this::currentSettings, this::lastReport);
        for (Event.Reported report : run.evidence().reports(CONFIG)) {
            run.detail(
                    Configuration.ONLY_PUBLISHED,
                    () -> run.expect(
                            publishedSettings.contains(report.value()),
                            "each report is one whole revision, as it was published",
                            "the subscriber reported {0}, which nobody published",
                            report.value()));
        }
    }

    /** Publishes the next revision. Synchronized, because an injected change may publish while the scenario is still publishing. */
    private synchronized void publish() throws Exception {
        publish(publisher, settings(publishedSettings.size() + 1));
    }

    private void publish(Worker worker, Map<String, String> settings) throws Exception {
        publishedSettings.add(settings.toString());
        int revision = publishedSettings.size();
        expectAccepted(revision, worker.call(publishCall(revision, settings)));
    }

    private void expectOneWinner(List<String> results) {
        run.expect(
                Collections.frequency(results, "true") == 1, "exactly one of them gets true", "they got {0}", results);
    }

    private void expectAccepted(int revision, String result) {
        run.expect(
                result.equals("true"),
                "publish accepts revision {0} after revision {1}",
                "it returned {2}",
                revision,
                revision - 1,
                result);
    }

    private void expectRefusal(Worker worker, int revision, Map<String, String> settings) throws Exception {
        String result = worker.call(publishCall(revision, settings));
        run.expect(
                result.equals("false"),
                "publish refuses revision {0} while the current revision is {1}",
                "it returned {2}",
                revision,
                publishedSettings.size(),
                result);
    }

    private Call publishCall(int revision, Map<String, String> settings) {
        return Call.of("publish", path, revision, settings);
    }

    private String lastReport() {
        return subscriber.lastReport(CONFIG).orElse(Message.of("no such report"));
    }

    private String currentSettings() {
        return publishedSettings.get(publishedSettings.size() - 1);
    }

    /** Every value differs between revisions, so a mix is visible. Every third revision omits a key, unless REACHES_ALL has failed. */
    private Map<String, String> settings(int revision) {
        Map<String, String> settings =
                new TreeMap<>(Map.of("host", "db" + revision, "port", Integer.toString(firstPort + revision)));
        if (revision % 3 != 0 || run.hasFailed(Configuration.REACHES_ALL)) {
            settings.put("user", "app" + revision);
        }
        return settings;
    }
}
