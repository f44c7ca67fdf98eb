package quorumbook.labs.zookeeper.naming;

import static quorumbook.labs.kit.Disturbance.lostReply;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Worker;

/** A naming service: unique ids, and a directory that lists only living servers. */
public final class Naming extends Exercise {
    static final String UNIQUE = "ids-are-unique";
    static final String REGISTERED = "registered-after-a-lost-request";

    private static final String FIRST = "one server registers";
    private static final String RACE = "two servers register at once";
    private static final String CRASH = "servers crash";
    private static final String LOST_REPLY = "a reply is lost";
    private static final String LOST_REQUEST = "a request is lost";

    /** The task does not ask for unlimited retries, and three are usual with Curator. */
    private static final int LOSSES = 3;

    public Naming() {
        super(named("zookeeper/naming")
                .revision(2)
                .given(draw -> draw.word("service", "/orders-"))
                .znode("$service", "")
                .search(
                        4,
                        Search.when(FIRST, Naming::oneServer),
                        Search.when(RACE, Naming::race),
                        Search.when(CRASH, Naming::crashDuringLookup, Naming::restart),
                        Search.when(LOST_REPLY, run -> loss(run, lostReply())),
                        Search.when(LOST_REQUEST, run -> loss(run, lostRequest()))));
    }

    private static void oneServer(Case run) throws Exception {
        Directory directory = new Directory(run);
        directory.register(directory.newServer());
        directory.expectTheLiving();
    }

    private static void race(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker one = directory.newServer();
        Worker two = directory.newServer();
        run.interleave(one, directory.registration(one), two, directory.registration(two));
        directory.awaitNewId(one);
        directory.awaitNewId(two);
        directory.expectTheLiving();
    }

    private static void crashDuringLookup(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker one = directory.register(directory.newServer());
        Worker two = directory.register(directory.newServer());
        run.disturb(directory.client(), directory.crashOf(one), directory.crashOf(two));
        directory.expectAtLeastTheLiving();
        directory.expectTheLiving();
    }

    /** An id that is derived from the entries, or from the address, comes up again here. */
    private static void restart(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker one = directory.register(directory.newServer());
        Worker two = directory.register(directory.newServer());
        directory.expectTheLiving();
        directory.crash(two);
        directory.expectTheLiving();
        directory.crash(one);
        directory.expectTheLiving();
        directory.register(directory.newServerAtAddressOf(one));
        directory.expectTheLiving();
    }

    private static void loss(Case run, Disturbance loss) throws Exception {
        Directory directory = new Directory(run);
        Worker other = directory.register(directory.newServer());
        Worker server = directory.newServer();
        run.disturb(server, loss.repeated(LOSSES), directory.crashOf(other).onlyInRecovery());
        directory.register(server);
        run.stopDisturbing();
        directory.expectOneEntryEach();
        directory.expectTheLiving();
    }

    @Override
    public List<Check> checks() {
        String first = "register-and-lookup-work";
        String living = "lookup-lists-the-living";
        return List.of(
                check(
                        first,
                        "lookup finds a server that has registered",
                        Checks.callable(
                                "String register(String service, String address) and List<String> lookup(String service)",
                                Checks.completes(FIRST))),
                check(
                                UNIQUE,
                                "no id is ever given out twice",
                                Checks.completes(RACE).and(Checks.testedIn(CRASH)))
                        .after(first),
                check(living, "lookup lists only the living servers", Checks.completes(CRASH))
                        .after(first),
                check(
                                "one-entry-after-a-lost-reply",
                                "a lost reply leaves no second entry",
                                Checks.completes(LOST_REPLY))
                        .after(living),
                check(
                                REGISTERED,
                                "a server whose create never arrived is registered all the same",
                                Checks.completes(LOST_REQUEST))
                        .after(living));
    }
}
