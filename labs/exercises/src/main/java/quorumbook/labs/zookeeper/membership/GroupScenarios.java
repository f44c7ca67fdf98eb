package quorumbook.labs.zookeeper.membership;

import static quorumbook.labs.kit.Disturbance.change;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.EarlyExpiry;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.ReportOrder;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The scenarios for members and a monitor. After each change the monitor's last report must match the group. */
final class GroupScenarios {
    private static final String MEMBERS = "members";
    private static final int STEPS = 20;

    private final Case run;
    private final String path;
    private final Map<String, String> expectedStatuses = new ConcurrentSkipListMap<>();
    private final Worker monitor;
    private final Member first;
    private final Member second;

    GroupScenarios(Case run) throws Exception {
        this(run, 10 + run.random().nextInt(89));
    }

    private GroupScenarios(Case run, int number) throws Exception {
        this(run, run.freshZnode("group"), "web" + number, "db" + (number + 1));
    }

    private GroupScenarios(Case run, String path, String firstName, String secondName) {
        this.run = run;
        this.path = path;
        this.monitor = run.worker("monitor");
        this.first = new Member(run, path, firstName, expectedStatuses);
        this.second = new Member(run, path, secondName, expectedStatuses);
    }

    static void ordinaryMembers(Case run) throws Exception {
        OrdinaryData data = run.data();
        String name = data.name();
        String other = data.has(Trait.PREFIX, OrdinaryData.quoted(name), OrdinaryData.quoted(name + "-2"))
                ? name + "-2"
                : "db";
        new GroupScenarios(run, data.freshZnode("group"), name, other).ordinaryStatuses(data);
    }

    private void ordinaryStatuses(OrdinaryData data) throws Exception {
        start(first, second);
        for (String status : data.values()) {
            runAndConverge(() -> first.setStatus(status));
        }
        if (data.has(Trait.EMPTY_VALUE)) {
            runAndConverge(() -> first.setStatus(""));
        }
        run.charge(
                Membership.REJOINS,
                () -> runAndConverge(() -> first.expire(() -> monitor.awaitReport(MEMBERS, expectedStatuses))));
        runAndConverge(first::leave);
        runAndConverge(second::changeStatus);
    }

    void joins() throws Exception {
        second.prepare();
        run.disturb(monitor, change("{0} joins", second::join, second.name()));
        runAndConverge(this::startMonitor);
        runAndConverge(first::join);
        runAndConverge(run::stopDisturbing);
        runAndConverge(second::join);
    }

    void statusChanges() throws Exception {
        run.disturb(
                monitor,
                change("{0} changes its status", first::changeStatus, first.name()),
                ReportOrder.changeDuring(
                        run, MEMBERS, "before report returns, a member changes its status", first::changeStatus));
        start(first);
        runAndConverge(first::changeStatus);
        runAndConverge(second::join);
        runAndConverge(run::stopDisturbing);
        runAndConverge(second::changeStatus);
        runAndConverge(first::changeStatus);
    }

    void oldMemberLeaves() throws Exception {
        run.disturb(monitor, leaving());
        start(first, second);
        runAndConverge(second::changeStatus);
        expectEveryoneToLeave();
    }

    void newMemberLeaves() throws Exception {
        start(second);
        // Only once the member has joined: a late read by the monitor could otherwise trigger the leave too early.
        run.disturb(monitor, leaving().where(request -> expectedStatuses.containsKey(first.name())));
        runAndConverge(first::join);
        runAndConverge(first::changeStatus);
        expectEveryoneToLeave();
    }

    void crash() throws Exception {
        start(first, second);
        runAndConverge(first::changeStatus);
        runAndConverge(first::crash);
        runAndConverge(second::changeStatus);
        runAndConverge(second::crash);
    }

    /** Expires a member's session twice in a row, since the new session needs the same handling as the original session. */
    void expiries() throws Exception {
        start(first);
        runAndConverge(first::changeStatus);
        for (int session = 0; session < 2; session++) {
            runAndConverge(() -> first.expire(() -> monitor.awaitReport(MEMBERS, expectedStatuses)));
            runAndConverge(first::changeStatus);
        }
        run.charge(Membership.LEAVING_IS_SEEN, () -> runAndConverge(first::leave));
    }

    /** Pauses a rejoining member, so that the monitor reads the new znode before the member can correct an outdated status. */
    void slowRejoin() throws Exception {
        start(first);
        String outdated = expectedStatuses.toString();
        runAndConverge(first::changeStatus);
        int before = reports().size();
        run.disturb(
                first.worker(),
                change("{0} pauses here", () -> Idle.await(monitor.link()), first.name())
                        .on(RequestKind.CREATE));
        runAndConverge(() -> first.expire(() -> monitor.awaitReport(MEMBERS, expectedStatuses)));
        run.expect(
                run.hasFailed(Membership.STATUS_IS_SEEN) || reports().lastIndexOf(outdated) < before,
                "it joins again with its last status, as {0}",
                "the monitor saw {1} first",
                expectedStatuses.toString(),
                outdated);
    }

    void shortDisconnection() throws Exception {
        start(first);
        runAndConverge(first::disconnectBriefly);
        runAndConverge(first::changeStatus);
        runAndConverge(first::leave);
    }

    void expiryAfterLeaving() throws Exception {
        start(first);
        run.charge(Membership.LEAVING_IS_SEEN, () -> {
            runAndConverge(first::leave);
            runAndConverge(first::expireBriefly);
        });
    }

    /** Expires a member between the monitor's reads. The names may stay the same, but the member's znode is new and has no watch. */
    void expiryBetweenReads() throws Exception {
        start(first, second);
        run.disturb(monitor, change("the session of {0} expires", first::expireBriefly, first.name()));
        runAndConverge(second::changeStatus);
        run.stopDisturbing();
        Idle.await(monitor.link());
        converge();
        runAndConverge(first::changeStatus);
    }

    void nothingChanges() throws Exception {
        start(first);
        runAndConverge(first::changeStatus);
        Polling.expectNone(run, monitor, MEMBERS, Membership.STATUS_IS_SEEN);
        run.charge(Membership.STATUS_IS_SEEN, () -> runAndConverge(first::changeStatus));
    }

    void earlyExpiry() throws Exception {
        start(first);
        runAndConverge(first::changeStatus);
        EarlyExpiry.inflict(run, first.worker(), path);
        runAndConverge(first::awaitNewZnode);
        runAndConverge(first::changeStatus);
    }

    void walk(Walk walk) throws Exception {
        List<Member> members = List.of(
                first,
                second,
                new Member(run, path, "cache1", expectedStatuses),
                new Member(run, path, "cache2", expectedStatuses));
        start(first, second);
        members.forEach(member -> member.declareActions(walk));
        walk.spacing(1, 2, 4).run(STEPS, () -> {
            for (Member member : members) {
                member.finishAction();
            }
            converge();
        });
    }

    void memberSurvives(ZooKeeperFaults faults) throws Exception {
        start();
        faults.expose(first.worker());
        if (!first.tryToJoin()) {
            // Try again, as an application would. Znodes or state left by the first call must not block or mislead the
            // second call.
            faults.end();
            runAndConverge(first::tryToJoin);
            return;
        }
        Recovery.attempt(run, first.worker(), () -> {
            awaitListed(faults);
            first.changeStatus();
            awaitListed(faults);
            faults.whileIdle(first.worker(), () -> {});
            awaitListed(faults);
            first.leave();
            runAndConverge(faults::end);
        });
    }

    /** Waits until the member has reconnected and is listed. The task promises that a member is called only while it is connected. */
    private void awaitListed(ZooKeeperFaults faults) throws Exception {
        faults.awaitReconnect();
        runAndConverge(first::awaitNewZnode);
    }

    void monitorSurvives(ZooKeeperFaults faults) throws Exception {
        first.join();
        faults.expose(monitor);
        Recovery.attempt(run, monitor, () -> {
            runAndConverge(this::startMonitor);
            runAndConverge(() -> faults.whileIdle(monitor, first::changeStatus));
            faults.end();
            runAndConverge(first::changeStatus);
            runAndConverge(second::join);
        });
    }

    private Disturbance leaving() {
        return change("{0} leaves", first::leave, first.name()).beforeRequest();
    }

    private void expectEveryoneToLeave() throws Exception {
        runAndConverge(run::stopDisturbing);
        runAndConverge(first::leave);
        runAndConverge(second::changeStatus);
        runAndConverge(second::leave);
    }

    private void start(Member... members) throws Exception {
        for (Member member : members) {
            member.join();
        }
        runAndConverge(this::startMonitor);
        run.charge(Membership.NO_POLLING, () -> Polling.expectWatch(run, monitor));
    }

    private List<String> reports() {
        return run.evidence().reports(MEMBERS).stream()
                .map(Event.Reported::value)
                .toList();
    }

    private void startMonitor() throws Exception {
        monitor.start(Call.of("watchGroup", path));
    }

    private void runAndConverge(Trial.Action action) throws Exception {
        action.run();
        converge();
    }

    private void converge() throws Exception {
        run.converge(monitor, MEMBERS, () -> expectedStatuses);
    }
}
