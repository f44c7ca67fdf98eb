package quorumbook.labs.zookeeper.loadbalancing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.TreeWalk;

/** The servers of one case. The lab reads the counts before each of its own changes, so it knows what the program did in between. */
final class Pool {
    private final Case run;
    private final String root;

    // Guarded by this.
    private final Map<String, Long> counts = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();

    /** The program has changed the count of one server. The maps have the counts of all. */
    private record Change(String server, Map<String, Long> before, Map<String, Long> after) {
        long count() {
            return after.getOrDefault(server, 0L);
        }

        long added() {
            return count() - before.getOrDefault(server, 0L);
        }
    }

    /** The servers are named web1, web2 and so on. */
    Pool(Case run, long... initial) throws Exception {
        this.run = run;
        this.root = run.freshZnode("pool");
        for (int index = 0; index < initial.length; index++) {
            add("web" + (index + 1), initial[index]);
        }
    }

    Call choose() {
        return Call.of("choose", root);
    }

    Call addServer(String name) {
        return Call.of("addServer", root, name);
    }

    private String path(String server) {
        return root + "/" + server;
    }

    synchronized void add(String server, long count) throws KeeperException, InterruptedException {
        Znodes.create(run.bench(), path(server), Long.toString(count), CreateMode.PERSISTENT);
        counts.put(server, count);
    }

    synchronized Set<String> servers() {
        return Set.copyOf(counts.keySet());
    }

    Disturbance departureOf(String server) {
        return Disturbance.change("{0} leaves", () -> remove(server), server);
    }

    synchronized void remove(String server) throws KeeperException, InterruptedException {
        read();
        counts.remove(server);
        ZKUtil.deleteRecursive(run.bench().zooKeeper(), path(server));
    }

    /** Follows the lesson's rule as other clients. */
    synchronized void chooseAsOthers(int requests) throws KeeperException, InterruptedException {
        read();
        for (int request = 0; request < requests; request++) {
            String least = Collections.min(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            run.bench()
                    .zooKeeper()
                    .setData(
                            path(least),
                            String.valueOf(counts.merge(least, 1L, Long::sum)).getBytes(UTF_8),
                            -1);
        }
    }

    /** Whether the worker has written anything but counts, such as a lock that the lab's own client would not take. */
    synchronized boolean mayUseLock(Worker worker) {
        List<String> servers = counts.keySet().stream().map(this::path).toList();
        return run.requests(worker).stream()
                .anyMatch(request ->
                        Set.of("create", "setData").contains(request.operation()) && !servers.contains(request.path()));
    }

    private void read() throws KeeperException, InterruptedException {
        Map<String, String> data = new Subtree(
                        TreeWalk.see(run.bench().zooKeeper(), root, run.bench().clock()))
                .childData();
        run.expect(
                data.keySet().equals(counts.keySet()),
                "the pool has the servers {0}",
                "its children are {1}",
                counts.keySet(),
                data.keySet());
        Map<String, Long> before = new TreeMap<>(counts);
        data.forEach((server, text) -> {
            run.expect(
                    text.matches("\\d{1,18}"),
                    "each server's znode holds its count as text",
                    "{0} holds {1}",
                    server,
                    Typos.visible(text));
            counts.put(server, Long.parseLong(text));
        });
        counts.keySet().stream()
                .map(server -> new Change(server, before, new TreeMap<>(counts)))
                .filter(change -> change.added() != 0)
                .forEach(changes::add);
    }

    /** A server that is so many requests behind gets all of those, and then its part of the rest. It need not have a count yet. */
    synchronized void expectLessBehindThan(String joining, int requests) throws KeeperException, InterruptedException {
        TreeWalk.read(run.bench().zooKeeper(), path(joining))
                .map(Znode::data)
                .filter(text -> text.matches("\\d{1,18}"))
                .ifPresent(count -> run.expect(
                        Collections.min(counts.values()) - Long.parseLong(count) < requests,
                        "it gets a fair share from the start",
                        "it starts at {0} beside {1}, so it gets every request until it has caught up",
                        count,
                        counts));
    }

    /** What the program has added to the counts since the last {@link #expectChosen}. */
    synchronized long added() throws KeeperException, InterruptedException {
        read();
        return changes.stream().mapToLong(Change::added).sum();
    }

    /** Since the last call of this, the program must have counted exactly these requests, each on a least used server. */
    synchronized void expectChosen(String... results) throws KeeperException, InterruptedException {
        read();
        Map<String, Long> added = new TreeMap<>();
        for (Change change : changes) {
            run.expect(
                    change.added() > 0,
                    "no access is lost",
                    "with the counts {0} you set {1} back to {2}",
                    change.before(),
                    change.server(),
                    change.count());
            added.merge(change.server(), change.added(), Long::sum);
        }
        Map<String, Long> due = new TreeMap<>();
        for (String server : results) {
            due.merge(server, 1L, Long::sum);
        }
        run.expect(
                added.equals(due),
                "each call adds 1 to the server that it returns",
                "choose returned {0}; added to the counts: {1}",
                List.of(results),
                added.entrySet());
        for (Change change : changes) {
            run.expect(
                    change.count() - 1 <= Collections.min(change.after().values()),
                    "each request goes to a server with the lowest count",
                    "with the counts {0} you raised {1} to {2}",
                    change.before(),
                    change.server(),
                    change.count());
        }
        changes.clear();
    }
}
