package quorumbook.labs.zookeeper.membership;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.Check;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.NotRunnableException;

/** Cluster management: who is in the group, and in which state. */
public final class Membership extends Exercise {
    private static final String JOIN = "two members have joined";
    private static final String STATUS = "a member changes its status";
    private static final String LEAVE = "a member leaves while the group is being read";
    private static final String CRASH = "a member is killed";
    private static final String EXPIRY = "a member's session has expired";
    private static final String IDLE = "nothing changes";

    public Membership() {
        super(named("zookeeper/membership")
                .given(draw -> draw.word("group", "/group-"))
                .znode("$group", "")
                .trial(4, Membership::trial));
    }

    private static void trial(Trial trial) throws Exception {
        String group = trial.freshZnode("group");
        List<Worker> members = trial.workers("member", 3);
        List<String> names = members.stream()
                .map(member -> "node-%04x".formatted(trial.random().nextInt(0x1000) * 16 + members.indexOf(member)))
                .toList();
        Worker first = members.get(0);
        Worker second = members.get(1);
        Worker third = members.get(2);
        Worker observer = trial.worker("observer");
        Map<String, String> expected = new TreeMap<>();

        trial.phase(JOIN);
        first.call(Call.of("join", group, names.get(0)));
        observer.start(Call.of("watchGroup", group));
        expected.put(names.get(0), "starting");
        observer.awaitReport("members", expected);
        second.call(Call.of("join", group, names.get(1)));
        expected.put(names.get(1), "starting");
        observer.awaitReport("members", expected);

        trial.phase(STATUS);
        setStatus(first, names.get(0), "warming", observer, expected);
        setStatus(first, names.get(0), "ready", observer, expected);
        setStatus(second, names.get(1), "ready", observer, expected);

        trial.phase(LEAVE);
        observer.interleave(
                RequestKind.GET_CHILDREN,
                group,
                () -> third.call(Call.of("join", group, names.get(2))),
                () -> third.call(Call.of("leave")));
        // The group is as before, so only a further change shows that the observer is still working.
        setStatus(second, names.get(1), "draining", observer, expected);

        trial.phase(CRASH);
        second.crash();
        expected.remove(names.get(1));
        observer.awaitReport("members", expected);

        trial.phase(EXPIRY);
        // Twice, since a program may not watch the session that it has renewed.
        for (String next : List.of("draining", "ready")) {
            first.cutOff(() -> {
                first.expireSessions();
                observer.awaitReport("members", Map.of());
            });
            observer.awaitReport("members", expected);
            setStatus(first, names.get(0), next, observer, expected);
        }

        trial.phase(IDLE);
        Polling.listen(trial, observer);
    }

    private static void setStatus(
            Worker member, String name, String status, Worker observer, Map<String, String> expected)
            throws NotRunnableException, InterruptedException {
        member.call(Call.of("setStatus", status));
        expected.put(name, status);
        observer.awaitReport("members", expected);
    }

    @Override
    public List<Check> checks() {
        String first = "members-are-listed";
        return List.of(
                check(
                        first,
                        "the observer lists each member that joins",
                        Checks.callable(
                                "join(String group, String name), setStatus(String status), leave() and watchGroup(String group)",
                                Checks.completes(JOIN))),
                check("status-changes-are-seen", "the observer sees each change of status", Checks.completes(STATUS))
                        .after(first),
                check("leaving-is-seen", "a member that leaves is no longer listed", Checks.completes(LEAVE))
                        .after(first),
                check("a-crash-is-seen", "a member that is killed is no longer listed", Checks.completes(CRASH))
                        .after(first),
                check(
                                "rejoins-after-expiry",
                                "a member whose session has expired joins again with its last status",
                                Checks.completes(EXPIRY))
                        .after(first),
                check(
                                "observer-does-not-poll",
                                "the observer waits for watches and does not poll",
                                e -> Polling.isAbsent(e.phase(IDLE)))
                        .after(first));
    }
}
