package quorumbook.labs.zookeeper.loadbalancing;

import java.util.List;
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
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;

/** Soft load balancing: the server with the fewest accesses takes the next request. */
public final class LoadBalancing extends Exercise {
    static final Question<Long> SHARE = new Question<>(
            "requests-to-the-new-one",
            "Three servers have a count of 20, and a new one has 0. How many of the next 12 requests does it get?",
            AnswerType.number());

    private static final String JOIN_AT_ZERO = "a server joins with a count of 0";

    private static final String NEW = "new";
    private static final int REQUESTS = 12;
    private static final int CONFLICTS = 12;
    private static final int STEPS = 20;
    private static final Note<Long> RUSH = Note.number("requests to the server that joined with 0");

    private static final Claim LEAST_USED = Claim.of(
                    "least-used-is-chosen", "choose picks the server with the lowest count, and adds 1 to it")
            .calling("String choose(String pool) and addServer(String pool, String name)");
    private static final Claim NOT_LOST = Claim.of(
                    "no-access-is-lost", "clients that choose at once lose no access and stay balanced")
            .after(LEAST_USED);
    private static final Claim SKIPS_LEAVER = Claim.of(
                    "a-leaving-server-is-skipped", "a server that has just left is skipped")
            .after(LEAST_USED);
    private static final Claim RUSH_PREDICTED = Claim.of(
                    "you-predicted-the-rush",
                    "you predicted what a new server with a count of 0 gets",
                    LoadBalancing::prediction)
            .after(LEAST_USED);
    private static final Claim FAIR_SHARE = Claim.of(
                    "a-new-server-gets-its-share", "a server added by addServer gets a fair share")
            .after(LEAST_USED);
    private static final Claim NOT_TWICE = Claim.of(
                    "no-access-is-counted-twice", "a write whose reply was lost is not made again")
            .after(LEAST_USED);

    /** The experiment for the question comes early, so that a later failure does not hide its result. */
    public LoadBalancing() {
        super(withHeadlines(named("zookeeper/load-balancing"))
                .revision(2)
                .given(draw -> draw.word("pool", "/pool-"))
                .asks(SHARE)
                .znode("$pool/web1", "3")
                .znode("$pool/web2", "0")
                .znode("$pool/web3", "1")
                .program(2, LEAST_USED, NOT_LOST, SKIPS_LEAVER, RUSH_PREDICTED, FAIR_SHARE, NOT_TWICE)
                .independentSearches(
                        LEAST_USED.holdsWhen(
                                "clients choose one after the other",
                                LoadBalancing::inTurn,
                                LoadBalancing::largeCounts),
                        RUSH_PREDICTED.holdsWhen(JOIN_AT_ZERO, run -> run.noteInTrial(RUSH, joinAtZero(run))),
                        NOT_LOST.holdsWhen("other clients choose meanwhile", LoadBalancing::rivals)
                                .budget(12),
                        NOT_LOST.holdsWhen("two clients choose at once", LoadBalancing::race),
                        SKIPS_LEAVER
                                .holdsWhen("a server leaves while a client chooses", LoadBalancing::leave)
                                .budget(15),
                        FAIR_SHARE.holdsWhen(
                                "addServer adds a server", run -> join(run, 20), run -> join(run, 1_000_000)),
                        NOT_TWICE
                                .holdsWhen("the connection is lost", LoadBalancing::loss)
                                .budget(18),
                        NOT_LOST.holdsInWalks("events happen in a random order", LoadBalancing::walk)
                                .budget(4)));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "it gets from 1 to {0} of the next {1} requests",
                        "A new server got too few or too many requests.")
                .onFailure(
                        "one request adds at most 1 to the counts",
                        "Your code repeated a write after its reply was lost.")
                .onFailure("the pool has the servers {0}", "The pool does not have the expected servers.")
                .onFailure("each server's znode holds its count as text", "Your code did not store a count as text.")
                .onFailure(
                        "it gets a fair share from the start", "addServer started the new server with too low a count.")
                .onFailure("no access is lost", "Your code overwrote a count with an outdated value.")
                .onFailure(
                        "each call adds 1 to the server that it returns",
                        "choose did not add exactly 1 to the server that it returned.")
                .onFailure(
                        "each request goes to a server with the lowest count",
                        "choose did not add 1 to a server with the lowest count.");
    }

    /** 10 sorts before 9 as text. */
    private static void inTurn(Case run) throws Exception {
        Pool pool = new Pool(run, 11, 8, 9);
        List<Worker> clients = run.workers("client", 2);
        for (int request = 0; request < 7; request++) {
            pool.expectChosen(clients.get(request % 2).call(pool.choose()));
        }
    }

    private static void largeCounts(Case run) throws Exception {
        Pool pool = new Pool(run, 1_000_002, 1_000_001, 1_000_002, 1_000_002, 1_000_000);
        Worker client = run.worker("client");
        for (int request = 0; request < 3; request++) {
            pool.expectChosen(client.call(pool.choose()));
        }
    }

    /** After three more requests, web2 is no longer the least used. Only {@link #race} is fair to a program with a lock. */
    private static void rivals(Case run) throws Exception {
        Pool pool = new Pool(run, 21, 19, 21);
        Worker client = run.worker("client");
        pool.expectChosen(client.call(pool.choose()));
        if (!pool.mayUseLock(client)) {
            Disturbance others = Disturbance.change("other clients choose three times", () -> pool.chooseAsOthers(3));
            run.disturb(
                    client, others, others.on(RequestKind.WRITE).beforeRequest().repeated(CONFLICTS));
            chooseOnce(run, pool, client);
        }
    }

    private static void race(Case run) throws Exception {
        Pool pool = new Pool(run, 20, 20, 20);
        Worker one = run.worker("client 1");
        Worker two = run.worker("client 2");
        run.interleave(one, pool.choose(), two, pool.choose());
        pool.expectChosen(one.awaitReturn(), two.awaitReturn());
    }

    private static void leave(Case run) throws Exception {
        Pool pool = new Pool(run, 22, 0, 20);
        Worker client = run.worker("client");
        run.disturb(client, pool.departureOf("web2"), pool.departureOf("web3"));
        chooseOnce(run, pool, client);
    }

    private static void chooseOnce(Case run, Pool pool, Worker client) throws Exception {
        String chosen = client.call(pool.choose());
        run.stopDisturbing();
        pool.expectChosen(chosen);
    }

    private static long joinAtZero(Case run) throws Exception {
        Pool pool = new Pool(run, 20, 20, 20);
        pool.add(NEW, 0);
        return share(pool, run.worker("client"));
    }

    /** The client has chosen before, so a list of servers that it keeps is out of date. */
    private static void join(Case run, long count) throws Exception {
        Pool pool = new Pool(run, count, count - 1, count);
        Worker client = run.worker("client");
        pool.expectChosen(client.call(pool.choose()));
        Worker server = run.worker("server");
        if (!pool.mayUseLock(client)) {
            run.disturbAlways(
                    server,
                    Disturbance.change(
                                    "another client reads the counts",
                                    () -> pool.expectLessBehindThan(NEW, REQUESTS / 2))
                            .on(RequestKind.WRITE));
        }
        server.call(pool.addServer(NEW));
        run.stopDisturbing();
        long share = share(pool, client);
        run.expect(
                share >= 1 && share <= REQUESTS / 2,
                "it gets from 1 to {0} of the next {1} requests",
                "it got {2}, after it had joined three servers with a count of {3}",
                REQUESTS / 2,
                REQUESTS,
                share,
                count);
    }

    private static long share(Pool pool, Worker client) throws Exception {
        long share = 0;
        for (int request = 0; request < REQUESTS; request++) {
            share += client.call(pool.choose()).equals(NEW) ? 1 : 0;
        }
        return share;
    }

    private static void loss(Case run) throws Exception {
        Pool pool = new Pool(run, 21, 19, 21);
        Worker client = run.worker("client");
        pool.expectChosen(client.call(pool.choose()));
        boolean locksNothing = !pool.mayUseLock(client);
        Predicate<ClientRequest> unlockedWrite = request -> request.is(RequestKind.WRITE) && locksNothing;
        run.disturb(
                client,
                Disturbance.lostReply(),
                Disturbance.lostRequest().on(RequestKind.WRITE),
                Disturbance.disconnection(
                                "this reply is lost, and other clients choose three times",
                                () -> pool.chooseAsOthers(3))
                        .where(unlockedWrite),
                Disturbance.disconnection(
                                "this request is lost, and another client chooses", () -> pool.chooseAsOthers(1))
                        .where(unlockedWrite)
                        .beforeRequest());
        Event.Called call = client.tryCall(pool.choose());
        run.stopDisturbing();
        long added = pool.added();
        run.expect(
                added <= 1,
                "one request adds at most 1 to the counts",
                "it added {0}: the first write was applied, and only its reply was lost",
                added);
        if (call.end() == Event.CallEnd.RETURNED) {
            run.charge(NOT_LOST, () -> pool.expectChosen(call.value()));
        }
    }

    /** Servers join only between calls, because a version does not show that a znode was deleted and created again. */
    private static void walk(Case run, Walk walk) throws Exception {
        Pool pool = new Pool(run, 9, 8, 9);
        for (Worker client : run.workers("client", 2)) {
            Trial.Action choose = () -> pool.expectChosen(client.call(pool.choose()));
            choose.run();
            walk.action("{0} chooses", choose, client.name())
                    .whenIdle()
                    .describesItself()
                    .weight(4);
            if (!pool.mayUseLock(client)) {
                Disturbance others =
                        Disturbance.change("other clients choose three times", () -> pool.chooseAsOthers(3));
                walk.fault(client, others.on(RequestKind.WRITE).beforeRequest());
            }
        }
        for (String server : List.of("web1", "web2", "web3", "web4")) {
            walk.action("{0} joins with a count of 8", () -> pool.add(server, 8), server)
                    .when(() -> !pool.servers().contains(server))
                    .weight(2);
            walk.action("{0} leaves", () -> pool.remove(server), server)
                    .when(() ->
                            pool.servers().contains(server) && pool.servers().size() > 1)
                    .weight(2);
        }
        walk.run(STEPS, run::settle);
    }

    private static Verdict prediction(Evidence evidence) {
        Prediction<Long> prediction = SHARE.answer(evidence);
        long share = evidence.phase(JOIN_AT_ZERO).get(RUSH);
        return prediction.compare(
                share, "it got {0}: it has the lowest count until it has caught up with the others", share);
    }
}
