package quorumbook.labs.zookeeper.naming;

import static quorumbook.labs.kit.Disturbance.lostReply;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Worker;

/** A naming service: unique ids, and a directory that lists only living servers. */
public final class Naming extends Exercise {
    /** The task does not ask for unlimited retries, and three are usual with Curator. */
    private static final int LOSSES = 3;

    private static final Claim WORKS = Claim.of("register-and-lookup-work", "lookup finds a server that has registered")
            .calling("String register(String service, String address) and List<String> lookup(String service)");
    static final Claim UNIQUE =
            Claim.of("ids-are-unique", "no id is ever given out twice").after(WORKS);
    private static final Claim LISTS_THE_LIVING = Claim.of(
                    "lookup-lists-the-living", "lookup lists only the living servers")
            .after(WORKS);
    private static final Claim ONE_ENTRY = Claim.of(
                    "one-entry-after-a-lost-reply", "a lost reply leaves no second entry")
            .after(LISTS_THE_LIVING);
    static final Claim REGISTERED = Claim.of(
                    "registered-after-a-lost-request", "a server whose create never arrived is registered all the same")
            .after(LISTS_THE_LIVING);

    public Naming() {
        super(withHeadlines(named("zookeeper/naming"))
                .revision(2)
                .given(draw -> draw.word("service", "/orders-"))
                .znode("$service", "")
                .program(4, WORKS, UNIQUE, LISTS_THE_LIVING, ONE_ENTRY, REGISTERED)
                .independentSearches(
                        WORKS.holdsWhen("one server registers", Naming::oneServer),
                        UNIQUE.holdsWhen("two servers register at once", Naming::race),
                        LISTS_THE_LIVING
                                .holdsWhen("servers crash", Naming::crashDuringLookup, Naming::restart)
                                .alsoTests(UNIQUE),
                        ONE_ENTRY.holdsWhen("a reply is lost", run -> loss(run, lostReply())),
                        REGISTERED.holdsWhen("a request is lost", run -> loss(run, lostRequest()))));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("lookup(…)", "lookup did not return exactly the addresses of the living servers.")
                .onFailure("each registration gets a new id", "Two registrations got the same id.")
                .onFailure("lookup still lists {0}", "lookup left out a living server.")
                .onFailure(
                        "the server has an ephemeral znode once register has returned",
                        "register returned although the server had no ephemeral znode.")
                .onFailure(
                        "each living server has one ephemeral znode",
                        "Your code did not leave exactly one ephemeral znode for each living server.");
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
}
