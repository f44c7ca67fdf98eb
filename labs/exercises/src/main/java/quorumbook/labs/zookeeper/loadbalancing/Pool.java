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

/**
 * The service instances of one case, with their job counts. This class reads the counts before it changes them, so it can detect the
 * changes that the learner's program has made since the previous read.
 */
final class Pool {
    private final Case run;
    private final String root;

    // Guarded by this.
    private final Map<String, Long> counts = new TreeMap<>();
    private final List<Change> changes = new ArrayList<>();

    /** A change that the program made to the count of one instance. The maps hold the counts of all instances. */
    private record Change(String instance, Map<String, Long> before, Map<String, Long> after) {
        long count() {
            return after.getOrDefault(instance, 0L);
        }

        long added() {
            return count() - before.getOrDefault(instance, 0L);
        }
    }

    /** Creates one instance for each initial count, named web1, web2 and so on. */
    Pool(Case run, long... initialCounts) throws Exception {
        this(run, run.freshZnode("pool"));
        for (int index = 0; index < initialCounts.length; index++) {
            add("web" + (index + 1), initialCounts[index]);
        }
    }

    /** An empty pool at that znode. */
    Pool(Case run, String root) {
        this.run = run;
        this.root = root;
    }

    Call choose() {
        return Call.of("choose", root);
    }

    Call addServer(String name) {
        return Call.of("addServer", root, name);
    }

    String path(String instance) {
        return root + "/" + instance;
    }

    synchronized void add(String instance, long count) throws KeeperException, InterruptedException {
        Znodes.create(run.bench(), path(instance), Long.toString(count), CreateMode.PERSISTENT);
        counts.put(instance, count);
    }

    synchronized Set<String> instances() {
        return Set.copyOf(counts.keySet());
    }

    Disturbance departureOf(String instance) {
        return Disturbance.change("{0} leaves", () -> remove(instance), instance);
    }

    synchronized void remove(String instance) throws KeeperException, InterruptedException {
        read();
        counts.remove(instance);
        ZKUtil.deleteRecursive(run.bench().zooKeeper(), path(instance));
    }

    /** Simulates other callers: adds each job to the instance with the lowest count. */
    synchronized void chooseAsOthers(int jobs) throws KeeperException, InterruptedException {
        read();
        for (int job = 0; job < jobs; job++) {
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

    /** Whether the worker has written to a znode other than the counts. It may be a lock, which {@link #chooseAsOthers} ignores. */
    synchronized boolean mayUseLock(Worker worker) {
        List<String> instances = counts.keySet().stream().map(this::path).toList();
        return run.requests(worker).stream()
                .anyMatch(request -> Set.of("create", "setData").contains(request.operation())
                        && !instances.contains(request.path()));
    }

    private void read() throws KeeperException, InterruptedException {
        Map<String, String> data = new Subtree(
                        TreeWalk.see(run.bench().zooKeeper(), root, run.bench().clock()))
                .childData();
        run.expect(
                data.keySet().equals(counts.keySet()),
                "the pool has the instances {0}",
                "its children are {1}",
                counts.keySet(),
                data.keySet());
        Map<String, Long> before = new TreeMap<>(counts);
        data.forEach((instance, text) -> {
            run.expect(
                    text.matches("\\d{1,18}"),
                    "each instance's znode holds its count as text",
                    "{0} holds {1}",
                    instance,
                    Typos.visible(text));
            counts.put(instance, Long.parseLong(text));
        });
        counts.keySet().stream()
                .map(instance -> new Change(instance, before, new TreeMap<>(counts)))
                .filter(change -> change.added() != 0)
                .forEach(changes::add);
    }

    /**
     * Expects that the joining instance's count is less than {@code jobs} below the lowest existing count. Otherwise the joining instance
     * would get at least {@code jobs} jobs in a row. Passes if it has no count yet.
     */
    synchronized void expectCountGapBelow(String joining, int jobs) throws KeeperException, InterruptedException {
        TreeWalk.read(run.bench().zooKeeper(), path(joining))
                .map(Znode::data)
                .filter(text -> text.matches("\\d{1,18}"))
                .ifPresent(count -> run.expect(
                        Collections.min(counts.values()) - Long.parseLong(count) < jobs,
                        "it gets a fair share from the start",
                        "it starts at {0} beside {1}, so it gets every job until it has caught up",
                        count,
                        counts));
    }

    /** Returns how much the program has added to the counts since the last {@link #expectChosen}. */
    synchronized long added() throws KeeperException, InterruptedException {
        read();
        return changes.stream().mapToLong(Change::added).sum();
    }

    /** Expects that, since this method's last call, the program counted exactly one job per result, each on a least used instance. */
    synchronized void expectChosen(String... results) throws KeeperException, InterruptedException {
        read();
        Map<String, Long> added = new TreeMap<>();
        for (Change change : changes) {
            run.expect(
                    change.added() > 0,
                    "every job is counted",
                    "with the counts {0} you set {1} back to {2}",
                    change.before(),
                    change.instance(),
                    change.count());
            added.merge(change.instance(), change.added(), Long::sum);
        }
        Map<String, Long> expected = new TreeMap<>();
        for (String instance : results) {
            expected.merge(instance, 1L, Long::sum);
        }
        run.expect(
                added.equals(expected),
                "each call adds 1 to the instance that it returns",
                "choose returned {0}; added to the counts: {1}",
                List.of(results),
                added.entrySet());
        for (Change change : changes) {
            run.expect(
                    change.count() - 1 <= Collections.min(change.after().values()),
                    "each job goes to an instance with the lowest count",
                    "with the counts {0} you raised {1} to {2}",
                    change.before(),
                    change.instance(),
                    change.count());
        }
        changes.clear();
    }
}
