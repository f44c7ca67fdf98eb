package quorumbook.labs.zookeeper.naming;

import static quorumbook.labs.kit.Disturbance.lostReply;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The learner writes a naming service, which gives each service instance a unique id and lists only the live instances. */
public final class Naming extends Exercise {
    /** How often in a row a request or reply is lost. The task does not ask for unlimited retries, and three are usual with Curator. */
    private static final int LOSSES_IN_A_ROW = 3;

    private static final Claim WORKS = Claim.of(
                    "register-and-lookup-work", "while nothing fails, lookup finds an instance that has registered")
            .calling("String register(String service, String address) and List<String> lookup(String service)");
    static final Claim UNIQUE =
            Claim.of("ids-are-unique", "no id is ever given out twice").after(WORKS);
    private static final Claim LISTS_LIVE_INSTANCES = Claim.of(
                    "lookup-lists-the-living", "lookup lists only the living instances")
            .after(WORKS);
    static final Claim ONE_ENTRY = Claim.of("one-entry-after-a-lost-reply", "a lost reply leaves no second entry")
            .after(LISTS_LIVE_INSTANCES);
    static final Claim REGISTERED = Claim.of(
                    "registered-after-a-lost-request",
                    "an instance whose create never arrived is registered all the same")
            .after(LISTS_LIVE_INSTANCES);

    public Naming() {
        super(withHeadlines(named("zookeeper/naming"))
                .revision(2)
                .given(draw -> draw.word("service", "/orders-"))
                .znode("$service", "")
                .program(4, WORKS, UNIQUE, LISTS_LIVE_INSTANCES, ONE_ENTRY, REGISTERED)
                .independentSearches(
                        WORKS.holdsWhen("one instance registers", Naming::oneInstance),
                        UNIQUE.holdsWhen("two instances register at once", Naming::race),
                        LISTS_LIVE_INSTANCES
                                .holdsWhen("instances crash", Naming::crashDuringLookup, Naming::restart)
                                .alsoTests(UNIQUE),
                        ONE_ENTRY.holdsWhen("a reply is lost", run -> registerDespiteLoss(run, lostReply())),
                        REGISTERED.holdsWhen("a request is lost", run -> registerDespiteLoss(run, lostRequest())),
                        REGISTERED
                                .holdsWhen("a restarted instance is still listed", Naming::restartWhileListed)
                                .budget(6)
                                .addedLater(),
                        LISTS_LIVE_INSTANCES.holdsForOrdinaryData(
                                "other programs register instances too", Directory::ordinaryAddresses))
                .extended(ZooKeeperFaults.searches(Naming::registrationSurvives, Naming::lookupSurvives)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, UNIQUE, LISTS_LIVE_INSTANCES)
                .shares(2, ONE_ENTRY)
                .onlyIf("register writes to the tree", Naming::registerWrites, UNIQUE));
    }

    private static void registerWrites(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker instance = directory.register(directory.newInstance());
        run.expect(
                instance.link().requests(RequestKind.WRITE) > 0,
                "register writes to the tree",
                "none of its writes was applied");
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("lookup(…)", "lookup did not return exactly the addresses of the living instances.")
                .onFailure(
                        Directory.EACH_ADDRESS, "lookup did not return exactly the addresses of the living instances.")
                .onFailure("each registration gets a new id", "Two registrations got the same id.")
                .onFailure(
                        "a registration that returned has one znode, and one that threw has none",
                        "register left the wrong number of znodes.")
                .onFailure("lookup still lists {0}", "lookup left out a living instance.")
                .onFailure(
                        "the instance has an ephemeral znode once register has returned",
                        "register returned although the instance had no ephemeral znode.")
                .onFailure(
                        "each living instance has one ephemeral znode",
                        "Your code did not leave exactly one ephemeral znode for each living instance.");
    }

    private static void oneInstance(Case run) throws Exception {
        Directory directory = new Directory(run);
        directory.register(directory.newInstance());
        directory.expectLiveInstances();
    }

    private static void race(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker one = directory.newInstance();
        Worker two = directory.newInstance();
        run.interleave(one, directory.registration(one), two, directory.registration(two));
        directory.awaitNewId(one);
        directory.awaitNewId(two);
        expectListed(run, directory);
    }

    private static void crashDuringLookup(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker one = directory.register(directory.newInstance());
        Worker two = directory.register(directory.newInstance());
        // Random znode names are listed in a different order in each run, but a repeated case must crash the instance
        // at the same position.
        List<Worker> listed = directory.isListedFirst(two) ? List.of(two, one) : List.of(one, two);
        run.disturb(directory.caller(), directory.crashOf(listed.get(0)), directory.crashOf(listed.get(1)));
        directory.expectAtLeastLiveInstances();
        run.stopDisturbing();
        directory.expectLiveInstances();
    }

    /** Restarts an instance at its old address. A program that derives ids from the current znodes or the address then repeats an id. */
    private static void restart(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker one = directory.register(directory.newInstance());
        Worker two = directory.register(directory.newInstance());
        directory.expectLiveInstances();
        directory.crash(two);
        directory.expectLiveInstances();
        directory.crash(one);
        directory.expectLiveInstances();
        directory.register(directory.newInstanceAtAddressOf(one));
        directory.expectLiveInstances();
    }

    private static void registerDespiteLoss(Case run, Disturbance loss) throws Exception {
        Directory directory = new Directory(run);
        Worker other = directory.register(directory.newInstance());
        Worker instance = directory.newInstance();
        run.disturb(
                instance,
                loss.repeated(LOSSES_IN_A_ROW),
                directory.crashOf(other).onlyInRecovery());
        directory.register(instance);
        run.stopDisturbing();
        directory.expectOneEntryEach();
        expectListed(run, directory);
    }

    /** A program that recognizes its znode by the address takes the znode of the old session for its own. */
    private static void restartWhileListed(Case run) throws Exception {
        Directory directory = new Directory(run);
        Worker old = directory.register(directory.newInstance());
        run.step("instance 1 is killed, and instance 2 starts at the same address", old::kill);
        Worker restarted = directory.newInstanceAtAddressOf(old);
        run.disturb(restarted, lostRequest().on(RequestKind.WRITE), lostReply().on(RequestKind.WRITE));
        restarted.start(directory.registration(restarted));
        // A program may wait until the old znode has gone.
        run.bench()
                .patience()
                .holds(Worker.REACTION_TIMEOUT, () -> restarted.end().isPresent());
        run.step("only now does the session of instance 1 end", old::expireSessions);
        directory.awaitNewId(restarted);
        run.stopDisturbing();
        directory.expectOneEntryEach();
    }

    /** Checks lookup only if no claim about it has failed, so that a mistake in lookup does not fail a scenario about register. */
    private static void expectListed(Case run, Directory directory) throws Exception {
        if (!run.hasFailed(WORKS) && !run.hasFailed(LISTS_LIVE_INSTANCES)) {
            directory.expectLiveInstances();
        }
    }

    private static void registrationSurvives(Case run, ZooKeeperFaults faults) throws Exception {
        Directory directory = new Directory(run);
        Worker instance = directory.newInstance();
        faults.expose(instance);
        boolean registered =
                Recovery.call(run, instance, directory.registration(instance)).isPresent();
        faults.end();
        if (!registered) {
            // Try again, as an application would. The program may then find a znode that the first call has left.
            registered = Recovery.call(run, instance, directory.registration(instance))
                    .isPresent();
        }
        directory.awaitEntries(registered ? 1 : 0);
    }

    private static void lookupSurvives(Case run, ZooKeeperFaults faults) throws Exception {
        Directory directory = new Directory(run);
        Worker instance = directory.register(directory.newInstance());
        Worker caller = directory.caller();
        faults.expose(caller);
        Recovery.attempt(run, caller, directory::expectAtLeastLiveInstances);
        faults.whileIdle(caller, () -> directory.crash(instance));
        faults.end();
        Recovery.attempt(run, caller, directory::expectLiveInstances);
    }
}
