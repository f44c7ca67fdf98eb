package quorumbook.labs.zookeeper.naming;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Worker;

/** One service in one case: its servers, a client, and what the learner's program must say about them. */
final class Directory {
    private final Case run;
    private final String service;
    private final Worker client;
    private final Call lookup;
    private final Map<Worker, String> addresses = new HashMap<>();
    private final Set<String> living = new ConcurrentSkipListSet<>();
    private final Map<String, String> ownersOfIds = new HashMap<>();

    Directory(Case run) throws Exception {
        this.run = run;
        this.service = run.freshZnode("service");
        this.client = run.worker("client");
        this.lookup = Call.of("lookup", service).as("{0}.stream().sorted().distinct().toList()");
    }

    Worker client() {
        return client;
    }

    Worker newServer() {
        return newServer(
                "10.0.%d.%d:8080".formatted(addresses.size(), run.random().nextInt(250)));
    }

    Worker newServerAtAddressOf(Worker crashed) {
        return newServer(address(crashed));
    }

    private Worker newServer(String address) {
        Worker server = run.worker("server " + (addresses.size() + 1));
        addresses.put(server, address);
        living.add(address);
        return server;
    }

    private String address(Worker server) {
        return Objects.requireNonNull(addresses.get(server));
    }

    Call registration(Worker server) {
        return Call.of("register", service, address(server));
    }

    Worker register(Worker server) throws Exception {
        awaitNewId(server.start(registration(server)));
        return server;
    }

    void awaitNewId(Worker server) throws Exception {
        String id = server.awaitReturn();
        String owner = ownersOfIds.computeIfAbsent(id, any -> server.name());
        run.charge(
                Naming.UNIQUE,
                () -> run.expect(
                        owner.equals(server.name()),
                        "each registration gets a new id",
                        "{0} and {1} both got {2}",
                        owner,
                        server.name(),
                        Typos.visible(id)));
    }

    void crash(Worker server) throws Exception {
        living.remove(address(server));
        server.crash();
    }

    Disturbance crashOf(Worker server) {
        return Disturbance.change("{0} crashes, and its session ends", () -> crash(server), server.name());
    }

    void expectTheLiving() throws Exception {
        client.awaitResult(lookup, living);
    }

    /** A server that crashes during the call may be listed or not. */
    void expectAtLeastTheLiving() throws Exception {
        String listed = client.call(lookup);
        run.stopDisturbing();
        run.expect(
                living.stream().allMatch(listed::contains),
                "lookup still lists {0}",
                "it returned {1}",
                living,
                listed);
    }

    void expectOneEntryEach() throws Exception {
        Subtree tree = run.inspect(service);
        List<String> entries = tree.descendants().stream()
                .filter(znode -> znode.ephemeralOwner() != 0)
                .map(tree::name)
                .toList();
        run.charge(
                Naming.REGISTERED,
                () -> run.expect(
                        entries.size() >= living.size(),
                        "the server has an ephemeral znode once register has returned",
                        "living servers: {0}; ephemeral znodes: {1}",
                        living.size(),
                        entries));
        run.expect(
                entries.size() == living.size(),
                "each living server has one ephemeral znode",
                "living servers: {0}; ephemeral znodes: {1}",
                living.size(),
                entries);
    }
}
