package quorumbook.labs.zookeeper.compareandset;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.search.Causes;

/** Teaches compare-and-set with versions. The learner's {@code increment} competes with other clients, and loses its connection. */
public final class CompareAndSet extends Exercise {
    /** How many conflicts in a row {@code increment} must survive. The lesson says "more than 100". Versions above 127 have their own case. */
    private static final int CONFLICTS = 120;

    private static final Claim DEFINED = Claim.of(
                    "increment-is-there", "increment(String) is defined and can be called", CompareAndSet::wasCalled)
            .calling("increment(String path)");
    private static final Claim RETURNS = Claim.of(
                    "increment-comes-back", "increment returns although other clients write first")
            .after(DEFINED);
    static final Claim NO_LOST_UPDATE = Claim.of(
                    "every-write-builds-on-the-last", "no write overwrites another that it has not seen")
            .after(RETURNS);
    private static final Claim COUNTED = Claim.of(
                    "what-came-back-is-counted", "while the connection holds, each increment that returns adds 1")
            .after(NO_LOST_UPDATE);
    private static final Claim NOT_APPLIED_TWICE = Claim.of(
                    "no-lost-reply-is-counted-twice", "a write whose reply was lost is not made again")
            .after(COUNTED);
    private static final Claim SUCCESS_NOT_ASSUMED = Claim.of(
                    "no-lost-request-is-taken-for-done", "a request that never arrived is not treated as done")
            .after(COUNTED);

    /** The first three searches apply ever stricter expectations to the same situation, so that each check earns its points separately. */
    public CompareAndSet() {
        super(withHeadlines(named("zookeeper/compare-and-set"))
                .revision(2)
                .given(draw ->
                        draw.word("root", "/counters-").number("visits", 20, 90).number("start", 1000, 8999))
                .znode("$root/visits", "$visits")
                .program(2, DEFINED, RETURNS, NO_LOST_UPDATE, COUNTED, NOT_APPLIED_TWICE, SUCCESS_NOT_ASSUMED)
                .independentSearches(
                        RETURNS.holdsWhen("other clients may write first", CompareAndSet::conflicts),
                        NO_LOST_UPDATE.holdsWhen(
                                "clients share the counter",
                                run -> updateInBetween(run).expectStepsOfOne()),
                        COUNTED.holdsWhen(
                                "writes may be refused",
                                run -> conflicts(run).expectCounted(1),
                                run -> updateInBetween(run).expectCounted(1),
                                CompareAndSet::consecutiveCalls),
                        COUNTED.holdsWhen("two JVMs increment at once", CompareAndSet::race),
                        NOT_APPLIED_TWICE
                                .holdsWhen("a reply is lost", CompareAndSet::lostReply)
                                .budget(15),
                        SUCCESS_NOT_ASSUMED
                                .holdsWhen("a request is lost", CompareAndSet::lostRequest)
                                .budget(18),
                        COUNTED.holdsForOrdinaryData("the data is varied", CompareAndSet::ordinaryNumbers))
                .extended(ZooKeeperFaults.searches(CompareAndSet::survivesFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(6, RETURNS)
                .shares(4, NO_LOST_UPDATE, NOT_APPLIED_TWICE)
                .shares(3, COUNTED)
                .shares(2, SUCCESS_NOT_ASSUMED)
                .onlyIf(
                        "increment writes the counter",
                        CompareAndSet::expectAnyWrite,
                        DEFINED,
                        RETURNS,
                        NO_LOST_UPDATE,
                        COUNTED,
                        NOT_APPLIED_TWICE,
                        SUCCESS_NOT_ASSUMED)
                .onlyIf(
                        "increment makes its write depend on the version",
                        CompareAndSet::expectStaleWriteRefused,
                        COUNTED,
                        NOT_APPLIED_TWICE,
                        SUCCESS_NOT_ASSUMED));
    }

    private static void expectAnyWrite(Case run) throws Exception {
        Counter counter = new Counter(run);
        run.worker("client").tryCall(counter.increment());
        run.expect(counter.writes() > 0, "increment writes the counter", "none of its writes was applied");
    }

    private static void expectStaleWriteRefused(Case run) throws Exception {
        Counter counter = new Counter(run);
        Worker client = run.worker("client");
        run.disturbAlways(client, beforeFirstWrite(counter));
        client.tryCall(counter.increment());
        run.stopDisturbing();
        run.expect(
                run.requests(client).stream().anyMatch(request -> !request.ok()),
                "increment makes its write depend on the version",
                "its write was applied although the counter had changed");
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("increment adds 1 or throws", "increment returned without having added 1.")
                .onFailure("one call adds at most 1", "Your code repeated a write after its reply was lost.")
                .onFailure(
                        "BadVersionException means that nothing was added",
                        "Your code repeated a write after its reply was lost.")
                .onFailure("the counter stays the same znode", "Your code deleted the counter.")
                .onFailure(
                        "the counter holds a number as text",
                        "Your code wrote something other than a number to the counter.")
                .onFailure(
                        "each write adds 1", "Your code wrote a value that was not the counter's current value plus 1.")
                .onFailure(
                        Causes.ANY_VERSION, "Your code overwrote another client's update by writing with version -1.")
                .onFailure(
                        Causes.NEWER_VERSION, "Your code wrote with a newer version, but had not read the newer value.")
                .onFailure(
                        "each call that returns has added 1",
                        "The counter did not grow by 1 for each call that returned.");
    }

    private static Counter conflicts(Case run) throws Exception {
        Counter counter = new Counter(run);
        increment(
                run,
                counter,
                counter.competingUpdate().on(RequestKind.WRITE).beforeRequest().repeated(CONFLICTS));
        return counter;
    }

    private static Counter updateInBetween(Case run) throws Exception {
        Counter counter = new Counter(run);
        increment(run, counter, counter.competingUpdate().repeated(1));
        return counter;
    }

    private static void increment(Case run, Counter counter, Disturbance competingUpdate) throws Exception {
        Worker client = run.worker("client");
        run.disturb(client, competingUpdate);
        run.charge(RETURNS, () -> client.call(counter.increment()));
        run.stopDisturbing();
    }

    /** Detects a program that keeps a value, a version or a flag from one call to the next. */
    private static void consecutiveCalls(Case run) throws Exception {
        Counter counter = new Counter(run);
        Worker client = run.worker("client");
        for (int calls = 1; calls <= 4; calls++) {
            if (calls > 2) {
                run.step("another client adds 2", () -> counter.add(2));
            }
            run.charge(RETURNS, () -> client.call(counter.increment()));
            counter.expectCounted(calls);
        }
    }

    /** One client increments several counters, each once without and once with a conflict. */
    private static void ordinaryNumbers(Case run) throws Exception {
        OrdinaryData data = run.data();
        String root = data.freshZnode("root");
        Worker client = run.worker("client");
        for (long start : data.numbers()) {
            String path = Znodes.create(run.bench(), root + "/n" + start, Long.toString(start), CreateMode.PERSISTENT);
            data.raiseVersion(path);
            Counter counter = new Counter(run, path);
            client.call(counter.increment());
            counter.expectCounted(1);
            run.disturbAlways(client, beforeFirstWrite(counter));
            client.call(counter.increment());
            counter.expectCounted(2);
        }
    }

    private static Disturbance beforeFirstWrite(Counter counter) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return counter.competingUpdate()
                .on(RequestKind.WRITE)
                .beforeRequest()
                .where(write -> write.path().equals(counter.path()) && isFirst.getAndSet(false));
    }

    private static void race(Case run) throws Exception {
        Counter counter = new Counter(run);
        Worker one = run.worker("client 1");
        Worker two = run.worker("client 2");
        run.charge(RETURNS, () -> {
            run.interleave(one, counter.increment(), two, counter.increment());
            one.awaitReturn();
            two.awaitReturn();
        });
        counter.expectCounted(2);
    }

    private static void lostReply(Case run) throws Exception {
        Counter counter = new Counter(run);
        Worker client = run.worker("client");
        run.disturb(
                client,
                Disturbance.lostReply(),
                Disturbance.disconnection("this reply is lost, and another client adds 1", () -> counter.add(1))
                        .on(RequestKind.WRITE));
        callExpectingAtMostOneWrite(run, client, counter);
        // Call again only if the program used no other znode: it may have left a lock, and the task does not require
        // recovery from that.
        if (run.requests(client).stream().allMatch(request -> request.path().equals(counter.path()))) {
            callExpectingAtMostOneWrite(run, client, counter);
        }
    }

    /**
     * Drops the program's request, in one of the cases while another client adds 1. The program must not mistake the higher value for its
     * own write.
     */
    private static void lostRequest(Case run) throws Exception {
        Counter counter = new Counter(run);
        Worker client = run.worker("client");
        run.disturb(
                client,
                Disturbance.lostRequest().repeated(5),
                Disturbance.disconnection("this request is lost, and another client adds 1", () -> counter.add(1))
                        .on(RequestKind.WRITE)
                        .beforeRequest(),
                counter.competingUpdate().on(RequestKind.WRITE).beforeRequest());
        boolean returned = callExpectingAtMostOneWrite(run, client, counter);
        if (run.hasFailed(COUNTED) && !run.wasDisconnected()) {
            // A program that gives up after a version conflict has already failed COUNTED, and is not penalized twice.
            return;
        }
        run.expect(
                !returned || counter.writes() == 1,
                "increment adds 1 or throws",
                "it returned, but none of its writes was applied");
    }

    /** Increments under faults, and then with a second client. The second call blocks if the first call has left a lock behind. */
    private static void survivesFaults(Case run, ZooKeeperFaults faults) throws Exception {
        Counter counter = new Counter(run);
        Worker client = run.worker("client 1");
        faults.expose(client);
        boolean returned = Recovery.call(run, client, counter.increment()).isPresent();
        faults.end();
        int added = counter.writes();
        expectAtMostOneWrite(run, added);
        if (returned) {
            counter.expectCounted(1);
        }
        run.worker("client 2").call(counter.increment());
        counter.expectCounted(added + 1);
    }

    private static void expectAtMostOneWrite(Case run, int writes) {
        run.expect(
                writes <= 1,
                "one call adds at most 1",
                "{0} of its writes were applied: it wrote again after the loss",
                writes);
    }

    /** Calls {@code increment} once, and expects at most one applied write. Returns whether the call returned normally. */
    private static boolean callExpectingAtMostOneWrite(Case run, Worker client, Counter counter) throws Exception {
        int before = counter.writes();
        Event.Called call = client.tryCall(counter.increment());
        run.stopDisturbing();
        int writes = counter.writes() - before;
        boolean returned = call.end() == Event.CallEnd.RETURNED;
        run.charge(NOT_APPLIED_TWICE, () -> {
            expectAtMostOneWrite(run, writes);
            run.expect(
                    returned || writes == 0 || !call.value().startsWith("BadVersionException"),
                    "BadVersionException means that nothing was added",
                    "increment added 1, repeated the write, and threw that exception");
        });
        counter.expectStepsOfOne();
        return returned;
    }

    private static Verdict wasCalled(Evidence evidence) {
        require(!evidence.lastTrial().all(Event.Searched.class).isEmpty(), "increment was not called");
        return pass("increment was called");
    }
}
