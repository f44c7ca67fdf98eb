package quorumbook.labs.zookeeper;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Faults;
import quorumbook.labs.fault.Handshake;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Waited;
import quorumbook.labs.history.Znode;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.program.Reach;

/**
 * One copy of the learner's {@code keepRegistered}. After it has registered, its client is cut off for less than the session
 * timeout, two sessions in a row expire, the third is cut off too, and the reply to a create is lost. Ends early once
 * something is wrong.
 */
final class RegisterTrial {
    static final Duration PATIENCE = Duration.ofSeconds(20);
    static final String PROGRAM = "program";

    /** Who looks only now and then sees a client without a connection too. */
    static final Duration CUT = Duration.ofSeconds(3);

    /** In which a program that hears of a connection registers once more, if it does. */
    private static final Duration SETTLE = Duration.ofMillis(500);

    /** The same after a cut, for a client that called in vain, or a program that waited a while before it made a new one. */
    private static final Duration LATE = Pause.AT_MOST.plus(SETTLE);

    /** A znode of the program's, and the session with which it goes. */
    private record Registration(Znode znode, Handshake session) {}

    private final Bench bench;
    private final Registry registry;
    private final ClientLink link;
    private final Program program;
    /** From the cut of a connection to the next registration, at most so far. */
    private Duration slowest = Duration.ZERO;

    private RegisterTrial(Bench bench, Registry registry, ClientLink link, Program program) {
        this.bench = bench;
        this.registry = registry;
        this.link = link;
        this.program = program;
    }

    static void run(Bench bench) throws Exception {
        // A folder of its own: nothing that was registered before, by hand or by an earlier copy, has a part in it.
        String folder = bench.given().value("members") + "-" + (Registered.trials(bench.history()) + 1);
        note(bench, Registered.TRIAL, folder);
        note(bench, Registered.LEAST_TIMEOUT, Long.toString(Registered.SHORTEST.toMillis()));
        try (ClientLinks links = ClientLinks.to(bench.cluster());
                Registry registry = Registry.open(bench, folder);
                Program program = bench.programs()
                        .start(
                                PROGRAM,
                                new Reach(links.connectString(), ""),
                                "keepRegistered(\"" + folder + "\")",
                                report -> note(bench, "reported-" + report.what(), report.value()))) {
            new RegisterTrial(bench, registry, links.to(NodeId.zk(1)), program).stages();
            program.end().ifPresent(end -> note(bench, Registered.ENDED, end.words()));
            note(bench, Registered.OVER, folder);
        } catch (NotRunnableException e) {
            note(bench, Registered.NOT_RUNNABLE, String.valueOf(e.getMessage()));
        }
    }

    private static void note(Bench bench, String name, String value) {
        bench.journal().note(at -> new Event.Noted(at, name, value));
    }

    private void stages() throws Exception {
        Optional<Registration> registration = begin();
        long begun = System.nanoTime();
        if (registration.isPresent() && cut(registration.get())) {
            for (int expiry = 0; expiry < Registered.EXPIRIES && registration.isPresent(); expiry++) {
                registration = expire(registration.get());
            }
            // A program may treat the sessions that it renews differently from its first.
            if (registration.isPresent() && isLongEnough(registration.get()) && cut(registration.get())) {
                outlast(registration.get().session().timeout(), begun);
                loseReply(registration.get());
            }
        }
    }

    /**
     * Ends the session once more, and loses the reply to the next create. The program may give up then; it must not create
     * a second znode without looking for the first.
     */
    private void loseReply(Registration registration) throws Exception {
        if (registry.size() > 1) {
            return;
        }
        bench.phase("a reply to its create is lost");
        Fault lost = new Fault.LostReply(link, RequestKind.CREATE, registry.folder());
        Faults.during(lost, bench.cluster(), bench.journal(), () -> {
            // The link is not cut as well: it applies one fault at a time.
            expireNow(registration);
            if (bench.patience().holds(Registered.WITHIN, () -> registry.size() > 0 || isGone())) {
                settle(LATE.plus(SETTLE));
            }
            return true;
        });
    }

    /** Who begins anew when the timeout has passed since the first cut, although the client came back, does so by then. */
    private void outlast(Duration timeout, long begun) throws InterruptedException {
        Duration rest = timeout.plus(SETTLE.multipliedBy(3)).minusNanos(System.nanoTime() - begun);
        if (!rest.isNegative()) {
            settle(rest);
        }
    }

    /** The first registration, if there is one alone that is worth going on with. */
    private Optional<Registration> begin() throws InterruptedException, KeeperException {
        Patience patience = bench.patience();
        boolean came = patience.holds(PATIENCE, () -> registry.size() > 0 || isOver());
        Optional<Registration> registration = only(registry.look(Registered.AFTER_START, inVain(came, patience)));
        return registration.filter(this::isLongEnough);
    }

    /** Notes the session's timeout. A shorter session would not survive the cut. */
    private boolean isLongEnough(Registration registration) {
        Duration timeout = registration.session().timeout();
        note(bench, Registered.TIMEOUT, Long.toString(timeout.toMillis()));
        return timeout.compareTo(Registered.SHORTEST) >= 0;
    }

    /** What is registered, if it is one znode, and of a session that the program has opened by our link. */
    private Optional<Registration> only(List<Znode> seen) {
        return link.handshakes().stream()
                .filter(each ->
                        seen.size() == 1 && each.granted() == seen.get(0).ephemeralOwner())
                .reduce((one, next) -> next)
                .map(session -> new Registration(seen.get(0), session));
    }

    /** Unless something came: the end of a program that lost its connection does not count for that. */
    private Optional<Waited> inVain(boolean came, Patience patience) {
        return came && !ConnectionErrors.ended(program) ? Optional.empty() : Optional.of(patience.waited());
    }

    private boolean isOver() {
        return program.end().isPresent() && !(program.end().get() instanceof Program.End.Returned);
    }

    /** Whether nothing more can come: a call that threw has left a client behind, and perhaps watchers that go on. */
    private boolean isGone() {
        return program.end().filter(Program.End.JvmGone.class::isInstance).isPresent();
    }

    /** Waits whether a second one comes. */
    private void settle(Duration silence) throws InterruptedException {
        Waited quiet = bench.patience().quiet(silence, () -> registry.size() > 1);
        bench.journal().note(at -> new Event.Noted(at, Registered.QUIET, "over", Optional.of(quiet)));
    }

    /**
     * Cuts the client off from its session, and nobody from a new one; tells whether the program came through as it was.
     */
    private boolean cut(Registration registration) throws Exception {
        bench.phase("its connection is cut");
        // What it asks just then would end in an error: whether it does ask must not be chance.
        AtRest.await(link);
        long session = registration.session().granted();
        int before = link.handshakes().size();
        Patience patience = bench.patience();
        long begun = System.nanoTime();
        Faults.during(
                new Fault.SessionCutOff(PROGRAM, link, session),
                bench.cluster(),
                bench.journal(),
                () -> isFelt(patience));
        Callable<Boolean> decided = () -> cameBack(session, before).isPresent() || isGone();
        patience.holds(
                PATIENCE,
                () -> decided.call() || !registry.has(registration.znode().path()));
        // A client that was kept too long still comes to hear so.
        patience.holds(LATE, decided);
        Duration rest = slowest.plus(LATE).minusNanos(System.nanoTime() - begun);
        settle(rest.compareTo(SETTLE) > 0 ? rest : SETTLE);
        // Who was not heard of may not have run: then its session has ended without it.
        boolean heard = link.handshakes().size() > before || isGone();
        note(bench, Registered.CAME_BACK, cameBack(session, before).orElse(Registered.NOT));
        List<Znode> seen = registry.look(Registered.AFTER_CUT, inVain(heard, patience));
        return seen.size() == 1 && seen.get(0).ephemeralOwner() == session;
    }

    /**
     * Waits until the client has called in vain when {@link #CUT} is over: before its first call it says that it is connected,
     * and what it was asked fails with the next one.
     */
    private boolean isFelt(Patience patience) throws InterruptedException {
        Callable<Boolean> decided = () -> registry.size() != 1 || isGone();
        if (patience.holds(CUT, decided)) {
            return true;
        }
        long calls = link.callsInVain();
        return patience.holds(PATIENCE, () -> decided.call() || link.callsInVain() > calls);
    }

    private Optional<String> cameBack(long session, int before) {
        return link.handshakes().stream()
                .skip(before)
                .filter(each -> each.asked() == session)
                .map(each -> each.isReturnTo(session) ? Registered.IN_TIME : Registered.TOO_LATE)
                .reduce((one, next) -> next);
    }

    /**
     * Ends the session while its client is cut off, so that the client hears of it when it calls again; returns the next
     * registration, if the program has made one alone.
     */
    private Optional<Registration> expire(Registration registration) throws Exception {
        bench.phase("its session expires");
        Handshake session = registration.session();
        int before = link.handshakes().size();
        long begun = System.nanoTime();
        Faults.during(new Fault.ClientsCut(link), bench.cluster(), bench.journal(), () -> expireNow(registration));
        Patience patience = bench.patience();
        boolean came = patience.holds(Registered.WITHIN, () -> registry.size() > 0 || isGone());
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        slowest = took.compareTo(slowest) > 0 ? took : slowest;
        // Who did not wait until the client is told may begin anew once more when it is.
        patience.holds(LATE, () -> isTold(session, before) || isGone());
        settle(SETTLE);
        note(bench, Registered.TOLD, Boolean.toString(isTold(session, before)));
        Optional<Registration> next = only(registry.look(Registered.AFTER_EXPIRY, inVain(came, patience)));
        note(bench, Registered.BY_ITSELF, Boolean.toString(next.isPresent()));
        return next;
    }

    private boolean expireNow(Registration registration) throws Exception {
        Handshake session = registration.session();
        return Faults.during(
                new Fault.SessionExpired(PROGRAM, session.granted(), session.password()),
                bench.cluster(),
                bench.journal(),
                // Somebody else may have registered already.
                () -> Eventually.holds(
                        PATIENCE, () -> !registry.has(registration.znode().path())));
    }

    /** Whether the client of that session has heard since that it has ended. */
    private boolean isTold(Handshake session, int before) {
        return link.handshakes().stream().skip(before).anyMatch(each -> each.isExpiryOf(session.granted()));
    }
}
