package quorumbook.labs.zookeeper.loadbalancing;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.TreeWalk;

/** Soft load balancing: the server with the fewest accesses takes the next request. */
public final class LoadBalancing extends Exercise {
    private static final String IN_TURN = "clients choose one after the other";
    private static final String RACE = "three clients choose at once";
    private static final String LEAVE = "a server leaves while a client chooses";
    private static final String JOIN_AT_ZERO = "a server joins with a count of 0";
    private static final String JOIN = "addServer adds a server";
    private static final String LOST_REPLY = "the reply to a write is lost";

    private static final String NEW = "new";
    private static final int REQUESTS = 12;
    private static final Question<Long> SHARE = new Question<>(
            "requests-to-the-new-one",
            "Three servers have a count of 20, and a new one has 0. How many of the next 12 requests does it get?",
            AnswerType.number());

    public LoadBalancing() {
        super(named("zookeeper/load-balancing")
                .given(draw -> draw.word("pool", "/pool-"))
                .asks(SHARE)
                .znode("$pool/web1", "3")
                .znode("$pool/web2", "0")
                .znode("$pool/web3", "1")
                .trial(3, trial -> new Scenario(trial, trial.freshZnode("pool"), trial.workers("client", 3)).run()));
    }

    private record Scenario(Trial trial, String pool, List<Worker> clients) {

        void run() throws Exception {
            Call choose = Call.of("choose", pool);
            Worker first = clients.get(0);
            // 10 sorts before 9 as text.
            begin(IN_TURN, 11, 8, 9);
            for (int request = 0; request < 7; request++) {
                clients.get(request % 2).call(choose);
                trial.inspect(pool);
            }

            begin(RACE, 20, 20, 20);
            for (int round = 0; round < 3; round++) {
                trial.race(clients, pool, client -> choose);
                trial.inspect(pool);
            }

            begin(LEAVE, 0, 20, 20);
            String least = new Subtree(TreeWalk.see(
                            trial.bench().zooKeeper(), pool, trial.bench().clock()))
                    .children().stream()
                            .filter(server -> server.data().equals("0"))
                            .findFirst()
                            .orElseThrow()
                            .path();
            first.interleave(
                    RequestKind.GET_CHILDREN,
                    pool,
                    () -> first.start(choose),
                    () -> Znodes.delete(trial.bench(), least));
            first.awaitReturn();
            trial.inspect(pool);

            begin(JOIN_AT_ZERO, 20, 20, 20);
            Znodes.create(trial.bench(), pool + "/" + NEW, "0", CreateMode.PERSISTENT);
            for (int request = 0; request < REQUESTS; request++) {
                first.call(choose);
            }

            int count = 30 + trial.random().nextInt(900);
            begin(JOIN, count, count, count);
            clients.get(1).call(Call.of("addServer", pool, NEW));
            for (int request = 0; request < REQUESTS; request++) {
                first.call(choose);
            }

            begin(LOST_REPLY, 20, 20, 20);
            trial.during(new Fault.LostReply(first.link(), RequestKind.WRITE, pool), () -> first.tryCall(choose));
            trial.inspect(pool);
        }

        /** Begins a phase with three new servers that have these counts, in a random order. */
        private void begin(String phase, Integer... counts) throws KeeperException, InterruptedException {
            trial.phase(phase);
            for (String server : trial.bench().zooKeeper().getChildren(pool, false)) {
                ZKUtil.deleteRecursive(trial.bench().zooKeeper(), pool + "/" + server);
            }
            List<Integer> shuffled = new ArrayList<>(List.of(counts));
            Collections.shuffle(shuffled, trial.random());
            for (int server = 0; server < counts.length; server++) {
                Znodes.create(
                        trial.bench(),
                        pool + "/web" + (server + 1),
                        shuffled.get(server).toString(),
                        CreateMode.PERSISTENT);
            }
            trial.inspect(pool);
        }
    }

    @Override
    public List<Check> checks() {
        String first = "least-used-is-chosen";
        return List.of(
                check(
                        first,
                        "choose picks the server with the lowest count, and adds 1 to it",
                        Checks.callable(
                                "String choose(String pool) and addServer(String pool, String name)",
                                e -> countsMatch(e.phase(IN_TURN)))),
                check(
                                "no-access-is-lost",
                                "clients that choose at once lose no access and stay balanced",
                                e -> countsMatch(e.phase(RACE)))
                        .after(first),
                check(
                                "a-leaving-server-is-skipped",
                                "a server that has just left is skipped",
                                LoadBalancing::skipsTheServerThatLeft)
                        .after(first),
                check(
                                "you-predicted-the-rush",
                                "you predicted what a new server with a count of 0 gets",
                                LoadBalancing::prediction)
                        .after(first),
                check(
                                "a-new-server-gets-its-share",
                                "a server added by addServer gets a fair share",
                                LoadBalancing::fairShare)
                        .after(first),
                check(
                                "no-access-is-counted-twice",
                                "a write whose reply was lost is not made again",
                                LoadBalancing::countedOnce)
                        .after(first));
    }

    private static Map<String, Long> counts(Evidence phase, Event.TreeSeen seen) {
        Map<String, Long> counts = new TreeMap<>();
        new Subtree(seen).childData().forEach((server, data) -> {
            if (!data.matches("\\d{1,9}")) {
                throw stopWith(phase.expected("each server's znode holds its count as text")
                        .at(seen)
                        .actual("{0} holds {1}", server, Typos.visible(data)));
            }
            counts.put(server, Long.parseLong(data));
        });
        return counts;
    }

    /** Between two snapshots, the calls must have taken least used servers, in some order, and nothing else may have changed. */
    private static Verdict countsMatch(Evidence phase) {
        List<Event.TreeSeen> snapshots = phase.all(Event.TreeSeen.class);
        require(snapshots.size() > 1, "the counts were not read");
        for (int at = 1; at < snapshots.size(); at++) {
            Event.TreeSeen after = snapshots.get(at);
            List<String> all = phase.before(after).results("choose");
            List<String> chosen = all.subList(
                    phase.before(snapshots.get(at - 1)).results("choose").size(), all.size());
            require(!chosen.isEmpty(), "no call was recorded between two snapshots");
            Map<String, Long> before = counts(phase, snapshots.get(at - 1));
            Map<String, Long> due = new TreeMap<>(before);
            chosen.forEach(server -> due.computeIfPresent(server, (name, count) -> count + 1));
            if (chosen.stream()
                    .anyMatch(server -> due.getOrDefault(server, Long.MAX_VALUE) - 1 > Collections.min(due.values()))) {
                return phase.expected("each request goes to a server with the lowest count")
                        .at(after)
                        .actual("with the counts {0} you chose {1}", before, chosen);
            }
            if (!counts(phase, after).equals(due)) {
                return phase.expected("the counts {0}, after you chose {1}", due, chosen)
                        .at(after)
                        .actual("{0}", counts(phase, after));
            }
        }
        return pass("each request went to a least used server and was counted once");
    }

    private static Verdict skipsTheServerThatLeft(Evidence evidence) {
        Evidence phase = evidence.phase(LEAVE);
        String chosen = require(phase.results("choose").stream().findFirst(), "choose did not return");
        return phase.tree().childData().containsKey(chosen)
                ? pass("you chose {0}, which is still there", chosen)
                : phase.expected("one of the servers that are still there")
                        .at(Event.TreeSeen.class)
                        .actual("you chose {0}", Typos.visible(chosen));
    }

    private static long share(Evidence phase) {
        require(phase.results("choose").size() == REQUESTS, "not all requests were made");
        return Collections.frequency(phase.results("choose"), NEW);
    }

    private static Verdict prediction(Evidence evidence) {
        Prediction<Long> prediction = SHARE.answer(evidence);
        long share = share(evidence.phase(JOIN_AT_ZERO));
        return prediction.compare(
                share, "it got {0}: it has the lowest count until it has caught up with the others", share);
    }

    private static Verdict fairShare(Evidence evidence) {
        Evidence phase = evidence.phase(JOIN);
        long share = share(phase);
        return share >= 1 && share <= REQUESTS / 2
                ? pass("the new server got {0} of {1} requests", share, REQUESTS)
                : phase.expected(
                                "the fourth server gets from 1 to {0} of the next {1} requests", REQUESTS / 2, REQUESTS)
                        .at(phase.calls("addServer").toArray(Event[]::new))
                        .actual("it got {0}", share);
    }

    private static Verdict countedOnce(Evidence evidence) {
        Evidence phase = evidence.phase(LOST_REPLY);
        List<Long> sums = phase.all(Event.TreeSeen.class).stream()
                .map(seen -> counts(phase, seen).values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .toList();
        require(sums.size() == 2, "the counts were not read before and after");
        long added = sums.get(1) - sums.get(0);
        return added == 1
                ? pass("the access was counted once")
                : phase.expected("one request adds 1 to the counts")
                        .at(Event.TreeSeen.class)
                        .actual("it added {0}: the first write was applied, and only its reply was lost", added);
    }
}
