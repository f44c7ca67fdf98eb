package quorumbook.labs.zookeeper.naming;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.workload.TreeWalk;

/** One service in one case: its instances, a caller, and the expectations on the learner's {@code register} and {@code lookup}. */
final class Directory {
    private final Case run;
    private final String service;
    private final Worker caller;
    private final Call lookup;
    private final Map<Worker, String> addresses = new HashMap<>();
    private final Set<String> liveAddresses = new ConcurrentSkipListSet<>();
    private final Map<String, String> ownersOfIds = new HashMap<>();

    Directory(Case run) throws Exception {
        this.run = run;
        this.service = run.freshZnode("service");
        this.caller = run.worker("caller");
        this.lookup = Call.of("lookup", service).as("{0}.stream().sorted().distinct().toList()");
    }

    Worker caller() {
        return caller;
    }

    Worker newInstance() {
        return newInstance(
                "10.0.%d.%d:8080".formatted(addresses.size(), run.random().nextInt(250)));
    }

    Worker newInstanceAtAddressOf(Worker crashed) {
        return newInstance(address(crashed));
    }

    private Worker newInstance(String address) {
        Worker instance = run.worker("instance " + (addresses.size() + 1));
        addresses.put(instance, address);
        liveAddresses.add(address);
        return instance;
    }

    private String address(Worker instance) {
        return Objects.requireNonNull(addresses.get(instance));
    }

    Call registration(Worker instance) {
        return Call.of("register", service, address(instance));
    }

    Worker register(Worker instance) throws Exception {
        awaitNewId(instance.start(registration(instance)));
        return instance;
    }

    void awaitNewId(Worker instance) throws Exception {
        String id = instance.awaitReturn();
        String owner = ownersOfIds.computeIfAbsent(id, any -> instance.name());
        run.detail(
                Naming.UNIQUE,
                () -> run.expect(
                        owner.equals(instance.name()),
                        "each registration gets a new id",
                        "{0} and {1} both got {2}",
                        owner,
                        instance.name(),
                        Typos.visible(id)));
    }

    boolean isListedFirst(Worker instance) throws Exception {
        ZooKeeper client = run.bench().zooKeeper();
        try {
            List<String> children = client.getChildren(service, false);
            return !children.isEmpty()
                    && Arrays.equals(
                            client.getData(service + "/" + children.get(0), false, null),
                            address(instance).getBytes(UTF_8));
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            // The program has deleted its znode or restricted its ACL. The later call of lookup shows whether that is a
            // mistake.
            return false;
        }
    }

    void crash(Worker instance) throws Exception {
        liveAddresses.remove(address(instance));
        instance.crash();
    }

    Disturbance crashOf(Worker instance) {
        return Disturbance.change("{0} crashes, and its session ends", () -> crash(instance), instance.name());
    }

    void expectLiveInstances() throws Exception {
        caller.awaitResult(lookup, liveAddresses);
    }

    /** Expects that lookup lists every live instance. It may also list an instance that crashed during the call. */
    void expectAtLeastLiveInstances() throws Exception {
        String listed = caller.call(lookup);
        run.expect(
                liveAddresses.stream().allMatch(listed::contains),
                "lookup still lists {0}",
                "it returned {1}",
                liveAddresses,
                listed);
    }

    void awaitEntries(int count) throws Exception {
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> entries(new Subtree(TreeWalk.see(
                        run.bench().zooKeeper(), service, run.bench().clock()))),
                all -> all.size() == count,
                "a registration that returned has one znode, and one that threw has none",
                "registrations that returned: {1}; ephemeral znodes: {0}",
                count);
    }

    private static List<String> entries(Subtree tree) {
        return tree.descendants().stream()
                .filter(znode -> znode.ephemeralOwner() != 0)
                .map(tree::name)
                .toList();
    }

    void expectOneEntryEach() throws Exception {
        List<String> entries = entries(run.inspect(service));
        run.charge(
                Naming.REGISTERED,
                () -> run.expect(
                        entries.size() >= liveAddresses.size(),
                        "the instance has an ephemeral znode once register has returned",
                        "living instances: {0}; ephemeral znodes: {1}",
                        liveAddresses.size(),
                        entries));
        run.expect(
                entries.size() == liveAddresses.size(),
                "each living instance has one ephemeral znode",
                "living instances: {0}; ephemeral znodes: {1}",
                liveAddresses.size(),
                entries);
    }
}
