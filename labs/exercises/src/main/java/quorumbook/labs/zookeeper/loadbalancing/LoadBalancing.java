package quorumbook.labs.zookeeper.loadbalancing;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.ClientRequest;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** Teaches load balancing with job counts in znodes: the service instance with the fewest jobs takes the next job. */
public final class LoadBalancing extends Exercise {
    static final Question<Long> SHARE = new Question<>(
            "requests-to-the-new-one",
            "Three instances have a count of 20, and a new one has 0. How many of the next 12 jobs does it get?",
            AnswerType.number());

    private static final String JOIN_AT_ZERO = "an instance joins with a count of 0";

    private static final String NEW_INSTANCE = "new";
    private static final int JOBS = 12;
    private static final int CONFLICTS = 12;
    private static final int STEPS = 20;
    private static final Note<Long> JOBS_OF_NEW_INSTANCE = Note.number("requests to the server that joined with 0");

    private static final Claim LEAST_USED = Claim.of(
                    "least-used-is-chosen", "choose picks the instance with the lowest count, and adds 1 to it")
            .calling("String choose(String pool) and addServer(String pool, String name)");
    private static final Claim NOT_LOST = Claim.of(
                    "no-access-is-lost", "callers that choose at once count every job and stay balanced")
            .after(LEAST_USED);
    private static final Claim SKIPS_LEAVER = Claim.of(
                    "a-leaving-server-is-skipped", "an instance that has just left is skipped")
            .after(LEAST_USED);
    private static final Claim SHARE_PREDICTED = Claim.of(
                    "you-predicted-the-rush",
                    "you predicted what a new instance with a count of 0 gets",
                    LoadBalancing::prediction)
            .after(LEAST_USED);
    private static final Claim FAIR_SHARE = Claim.of(
                    "a-new-server-gets-its-share", "an instance added by addServer gets a fair share")
            .after(LEAST_USED);
    private static final Claim NOT_COUNTED_TWICE = Claim.of(
                    "no-access-is-counted-twice", "a write whose reply was lost is not made again")
            .after(LEAST_USED);

    /** The experiment for the prediction runs early, so that a later failure does not hide its result. */
    public LoadBalancing() {
        super(withHeadlines(named("zookeeper/load-balancing"))
                .revision(2)
                .given(draw -> draw.word("pool", "/pool-"))
                .asks(SHARE)
                .znode("$pool/web1", "3")
                .znode("$pool/web2", "0")
                .znode("$pool/web3", "1")
                .program(2, LEAST_USED, NOT_LOST, SKIPS_LEAVER, SHARE_PREDICTED, FAIR_SHARE, NOT_COUNTED_TWICE)
                .independentSearches(
                        LEAST_USED.holdsWhen(
                                "callers choose one after the other",
                                LoadBalancing::inTurn,
                                LoadBalancing::largeCounts),
                        SHARE_PREDICTED.holdsWhen(
                                JOIN_AT_ZERO, run -> run.noteInTrial(JOBS_OF_NEW_INSTANCE, joinAtZero(run))),
                        NOT_LOST.holdsWhen("other callers choose meanwhile", LoadBalancing::otherCallersChoose)
                                .budget(12),
                        NOT_LOST.holdsWhen("two callers choose at once", LoadBalancing::race),
                        SKIPS_LEAVER
                                .holdsWhen("an instance leaves while a caller chooses", LoadBalancing::leave)
                                .budget(15),
                        FAIR_SHARE.holdsWhen(
                                "addServer adds an instance", run -> join(run, 20), run -> join(run, 1_000_000)),
                        NOT_COUNTED_TWICE
                                .holdsWhen("the connection is lost", LoadBalancing::lostConnection)
                                .budget(18),
                        NOT_LOST.holdsInWalks("faults and changes come in a random order", LoadBalancing::walk)
                                .budget(4),
                        LEAST_USED.holdsForOrdinaryData("the data is varied", LoadBalancing::ordinaryInstances),
                        FAIR_SHARE.holdsForOrdinaryData("addServer meets varied pools", LoadBalancing::ordinaryJoin))
                .extended(ZooKeeperFaults.searches(
                        LoadBalancing::chooseSurvivesFaults, LoadBalancing::addServerSurvivesFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(10, NOT_LOST)
                .shares(4, FAIR_SHARE, NOT_COUNTED_TWICE)
                .shares(3, LEAST_USED)
                .shares(2, SKIPS_LEAVER, SHARE_PREDICTED)
                .ifSkipped(SHARE_PREDICTED.id(), evidence -> compare(SHARE.answer(evidence), JOBS)));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "it gets from 1 to {0} of the next {1} jobs", "A new instance got too few or too many jobs.")
                .onFailure(
                        "one job adds at most 1 to the counts", "Your code repeated a write after its reply was lost.")
                .onFailure("the pool has the instances {0}", "The pool does not have the expected instances.")
                .onFailure("each instance's znode holds its count as text", "Your code did not store a count as text.")
                .onFailure(
                        "it gets a fair share from the start",
                        "addServer started the new instance with too low a count.")
                .onFailure("every job is counted", "Your code overwrote a count with an outdated value.")
                .onFailure(
                        "each call adds 1 to the instance that it returns",
                        "choose did not add exactly 1 to the instance that it returned.")
                .onFailure(
                        "each job goes to an instance with the lowest count",
                        "choose did not add 1 to an instance with the lowest count.");
    }

    /** Two callers choose in turn. The counts cross from 9 to 10, which detects a program that compares them as text. */
    private static void inTurn(Case run) throws Exception {
        Pool pool = new Pool(run, 11, 8, 9);
        List<Worker> callers = run.workers("caller", 2);
        for (int job = 0; job < 7; job++) {
            pool.expectChosen(callers.get(job % 2).call(pool.choose()));
        }
    }

    private static long ordinaryCount(OrdinaryData data) {
        return data.has(Trait.LARGE_NUMBER) ? 3_000_000_000L : 20;
    }

    /** All counts are equal, so each instance must get one of the jobs. */
    private static void ordinaryInstances(Case run) throws Exception {
        OrdinaryData data = run.data();
        Pool pool = new Pool(run, data.freshZnode("pool"));
        long count = ordinaryCount(data);
        for (String name : data.names()) {
            pool.add(name, count);
        }
        data.raiseVersion(pool.path(data.names().get(0)));
        Worker caller = run.worker("caller");
        for (int job = 0; job < data.names().size(); job++) {
            pool.expectChosen(caller.call(pool.choose()));
        }
        run.step("an instance joins with a count of 0", () -> pool.add(NEW_INSTANCE, 0));
        pool.expectChosen(caller.call(pool.choose()));
    }

    private static void ordinaryJoin(Case run) throws Exception {
        OrdinaryData data = run.data();
        Worker caller = run.worker("caller");
        long count = ordinaryCount(data);
        Pool pool = new Pool(run, count, count, count);
        caller.call(pool.addServer(NEW_INSTANCE));
        expectFairShare(run, pool, caller, count);
        if (data.has("the pool is empty")) {
            Pool empty = new Pool(run, run.freshZnode("pool"));
            caller.call(empty.addServer(NEW_INSTANCE));
            caller.expect(empty.choose(), NEW_INSTANCE);
        }
    }

    private static void largeCounts(Case run) throws Exception {
        Pool pool = new Pool(run, 1_000_002, 1_000_001, 1_000_002, 1_000_002, 1_000_000);
        Worker caller = run.worker("caller");
        for (int job = 0; job < 3; job++) {
            pool.expectChosen(caller.call(pool.choose()));
        }
    }

    /**
     * The exercise's own client assigns three jobs during the learner's call, after which web2 is no longer the least used instance. That
     * client takes no lock, so for a program that uses a lock only {@link #race} tests concurrent calls.
     */
    private static void otherCallersChoose(Case run) throws Exception {
        Pool pool = new Pool(run, 21, 19, 21);
        Worker caller = run.worker("caller");
        pool.expectChosen(caller.call(pool.choose()));
        if (!pool.mayUseLock(caller)) {
            Disturbance others = Disturbance.change("other callers choose three times", () -> pool.chooseAsOthers(3));
            run.disturb(
                    caller, others, others.on(RequestKind.WRITE).beforeRequest().repeated(CONFLICTS));
            chooseOnce(run, pool, caller);
        }
    }

    private static void race(Case run) throws Exception {
        Pool pool = new Pool(run, 20, 20, 20);
        Worker one = run.worker("caller 1");
        Worker two = run.worker("caller 2");
        run.interleave(one, pool.choose(), two, pool.choose());
        pool.expectChosen(one.awaitReturn(), two.awaitReturn());
    }

    private static void leave(Case run) throws Exception {
        Pool pool = new Pool(run, 22, 0, 20);
        Worker caller = run.worker("caller");
        run.disturb(caller, pool.departureOf("web2"), pool.departureOf("web3"));
        chooseOnce(run, pool, caller);
    }

    private static void chooseOnce(Case run, Pool pool, Worker caller) throws Exception {
        String chosen = caller.call(pool.choose());
        run.stopDisturbing();
        pool.expectChosen(chosen);
    }

    private static long joinAtZero(Case run) throws Exception {
        Pool pool = new Pool(run, 20, 20, 20);
        pool.add(NEW_INSTANCE, 0);
        return countJobsOfNewInstance(pool, run.worker("caller"));
    }

    /** Tests addServer. The caller chooses once before the instance joins, so that a cached list of instances is out of date. */
    private static void join(Case run, long count) throws Exception {
        Pool pool = new Pool(run, count, count - 1, count);
        Worker caller = run.worker("caller");
        pool.expectChosen(caller.call(pool.choose()));
        Worker instance = run.worker("instance");
        if (!pool.mayUseLock(caller)) {
            run.disturbAlways(
                    instance,
                    Disturbance.change(
                                    "another caller reads the counts",
                                    () -> pool.expectCountGapBelow(NEW_INSTANCE, JOBS / 2))
                            .on(RequestKind.WRITE));
        }
        instance.call(pool.addServer(NEW_INSTANCE));
        run.stopDisturbing();
        expectFairShare(run, pool, caller, count);
    }

    private static void expectFairShare(Case run, Pool pool, Worker caller, long count) throws Exception {
        long share = countJobsOfNewInstance(pool, caller);
        run.expect(
                share >= 1 && share <= JOBS / 2,
                "it gets from 1 to {0} of the next {1} jobs",
                "it got {2}, after it had joined three instances with a count of {3}",
                JOBS / 2,
                JOBS,
                share,
                count);
    }

    private static long countJobsOfNewInstance(Pool pool, Worker caller) throws Exception {
        long share = 0;
        for (int job = 0; job < JOBS; job++) {
            share += caller.call(pool.choose()).equals(NEW_INSTANCE) ? 1 : 0;
        }
        return share;
    }

    private static void lostConnection(Case run) throws Exception {
        Pool pool = new Pool(run, 21, 19, 21);
        Worker caller = run.worker("caller");
        pool.expectChosen(caller.call(pool.choose()));
        boolean locksNothing = !pool.mayUseLock(caller);
        Predicate<ClientRequest> unlockedWrite = request -> request.is(RequestKind.WRITE) && locksNothing;
        run.disturb(
                caller,
                Disturbance.lostReply(),
                Disturbance.lostRequest().on(RequestKind.WRITE),
                Disturbance.disconnection(
                                "this reply is lost, and other callers choose three times",
                                () -> pool.chooseAsOthers(3))
                        .where(unlockedWrite),
                Disturbance.disconnection(
                                "this request is lost, and another caller chooses", () -> pool.chooseAsOthers(1))
                        .where(unlockedWrite)
                        .beforeRequest());
        Event.Called call = caller.tryCall(pool.choose());
        run.stopDisturbing();
        expectCountedAtMostOnce(run, pool);
        if (call.end() == Event.CallEnd.RETURNED) {
            run.detail(NOT_LOST, () -> pool.expectChosen(call.value()));
        }
    }

    private static void expectCountedAtMostOnce(Case run, Pool pool) throws Exception {
        long added = pool.added();
        run.expect(
                added <= 1,
                "one job adds at most 1 to the counts",
                "it added {0}: the first write was applied, and only its reply was lost",
                added);
    }

    /** Calls {@code choose} under faults. A second caller then chooses, to show that the first call has left no lock behind. */
    private static void chooseSurvivesFaults(Case run, ZooKeeperFaults faults) throws Exception {
        Pool pool = new Pool(run, 21, 19);
        Worker caller = run.worker("caller 1");
        faults.expose(caller);
        Optional<String> chosen = Recovery.call(run, caller, pool.choose());
        faults.end();
        expectCountedAtMostOnce(run, pool);
        if (chosen.isPresent()) {
            pool.expectChosen(chosen.get());
        }
        run.worker("caller 2").call(pool.choose());
    }

    private static void addServerSurvivesFaults(Case run, ZooKeeperFaults faults) throws Exception {
        Pool pool = new Pool(run, 20, 20, 20);
        Worker instance = run.worker("instance");
        faults.expose(instance);
        boolean added =
                Recovery.call(run, instance, pool.addServer(NEW_INSTANCE)).isPresent();
        faults.end();
        pool.expectCountGapBelow(NEW_INSTANCE, JOBS / 2);
        Worker caller = run.worker("caller");
        if (added) {
            expectFairShare(run, pool, caller, 20);
        } else {
            caller.call(pool.choose());
        }
    }

    /** Runs random actions. Instances join only between calls, because a version does not show that a znode was deleted and recreated. */
    private static void walk(Case run, Walk walk) throws Exception {
        Pool pool = new Pool(run, 9, 8, 9);
        for (Worker caller : run.workers("caller", 2)) {
            Trial.Action choose = () -> pool.expectChosen(caller.call(pool.choose()));
            choose.run();
            walk.action("{0} chooses", choose, caller.name())
                    .whenIdle()
                    .describesItself()
                    .weight(4);
            if (!pool.mayUseLock(caller)) {
                Disturbance others =
                        Disturbance.change("other callers choose three times", () -> pool.chooseAsOthers(3));
                walk.fault(caller, others.on(RequestKind.WRITE).beforeRequest());
            }
        }
        for (String instance : List.of("web1", "web2", "web3", "web4")) {
            walk.action("{0} joins with a count of 8", () -> pool.add(instance, 8), instance)
                    .when(() -> !pool.instances().contains(instance))
                    .weight(2);
            walk.action("{0} leaves", () -> pool.remove(instance), instance)
                    .when(() -> pool.instances().contains(instance)
                            && pool.instances().size() > 1)
                    .weight(2);
        }
        walk.run(STEPS, run::settle);
    }

    private static Verdict prediction(Evidence evidence) {
        Prediction<Long> prediction = SHARE.answer(evidence);
        return compare(prediction, evidence.phase(JOIN_AT_ZERO).get(JOBS_OF_NEW_INSTANCE));
    }

    private static Verdict compare(Prediction<Long> prediction, long share) {
        return prediction.compare(
                share, "it got {0}: it has the lowest count until it has caught up with the others", share);
    }
}
