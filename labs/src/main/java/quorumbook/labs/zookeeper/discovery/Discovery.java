package quorumbook.labs.zookeeper.discovery;

import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Check;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;

/** A client that follows servers going online and offline, and keeps working while ZooKeeper is unreachable. */
public final class Discovery extends Exercise {
    private static final String START = "two servers are online";
    private static final String ONLINE = "more servers come online";
    private static final String OFFLINE = "servers go offline";
    private static final String OUTAGE = "ZooKeeper is unreachable";
    private static final String RECOVERY = "ZooKeeper is reachable again";
    private static final String IDLE = "nothing changes";

    /** So many picks that a random choice misses one of four servers less than once in 10^24 runs. */
    private static final Call PICKS = Call.of("pick").as("""
        ((java.util.concurrent.Callable<Object>) () -> {
            var picked = new java.util.TreeSet<String>();
            for (int request = 0; request < 200; request++) picked.add(String.valueOf({0}));
            return picked;
        }).call()""");

    public Discovery() {
        super(named("zookeeper/discovery")
                .given(draw -> draw.word("servers", "/servers-"))
                .znode("$servers", "")
                .trial(1, trial -> new Scenario(trial, trial.freshZnode("servers"), new TreeMap<>()).run()));
    }

    /** @param online the znode of each server, by its address; the lab's own client plays the servers */
    private record Scenario(Trial trial, String path, TreeMap<String, String> online) {

        void run() throws Exception {
            Worker client = trial.worker("client");
            trial.phase(START);
            start(1);
            start(2);
            client.call(Call.of("discover", path));
            client.awaitResult(PICKS, online.keySet());

            trial.phase(ONLINE);
            for (int server = 3; server <= 4; server++) {
                start(server);
                client.awaitResult(PICKS, online.keySet());
            }

            trial.phase(OFFLINE);
            stop(1);
            client.awaitResult(PICKS, online.keySet());
            client.interleave(RequestKind.GET_CHILDREN, path, () -> start(5), () -> {
                stop(5);
                stop(2);
            });
            client.awaitResult(PICKS, online.keySet());
            // A read that is in flight when the link is cut would make the next phase depend on chance.
            Idle.await(client.link());

            trial.phase(OUTAGE);
            client.cutOff(() -> {
                client.expect(PICKS, online.keySet());
                stop(3);
                start(6);
            });

            trial.phase(RECOVERY);
            client.awaitResult(PICKS, online.keySet());
            trial.during(new Fault.LostRequest(client.link(), RequestKind.READ, path), () -> {
                start(7);
                client.awaitResult(PICKS, online.keySet());
            });

            trial.phase(IDLE);
            Polling.listen(trial, client);
        }

        private String address(int server) {
            return "10.0.%d.%d:8080".formatted(Math.floorMod(path.hashCode(), 250), server);
        }

        private void start(int server) throws KeeperException, InterruptedException {
            online.put(
                    address(server),
                    Znodes.create(trial.bench(), path + "/server-", address(server), CreateMode.EPHEMERAL_SEQUENTIAL));
            trial.inspect(path);
        }

        private void stop(int server) throws KeeperException, InterruptedException {
            Znodes.delete(trial.bench(), Objects.requireNonNull(online.remove(address(server))));
            trial.inspect(path);
        }
    }

    @Override
    public List<Check> checks() {
        String first = "all-servers-are-used";
        return List.of(
                check(
                        first,
                        "pick() uses all servers that are online",
                        Checks.callable("discover(String path) and String pick()", Checks.completes(START))),
                check("new-servers-are-used", "a server that comes online gets requests", Checks.completes(ONLINE))
                        .after(first),
                check(
                                "offline-servers-are-dropped",
                                "a server that goes offline gets no more requests",
                                Checks.completes(OFFLINE))
                        .after(first),
                check(
                                "list-survives-an-outage",
                                "while ZooKeeper is unreachable, the last known servers are used",
                                Checks.completes(OUTAGE))
                        .after(first),
                check(
                                "current-after-an-outage",
                                "after the outage the list is current again",
                                Checks.completes(RECOVERY))
                        .after(first),
                check(
                                "client-does-not-poll",
                                "the client waits for watches and does not poll",
                                e -> Polling.isAbsent(e.phase(IDLE)))
                        .after(first));
    }
}
