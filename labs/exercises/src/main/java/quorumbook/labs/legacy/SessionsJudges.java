package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknown;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.FaultKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Subtree;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/sessions}. */
record SessionsJudges(Evidence trial, String folder) {
    private static final Duration REGISTER_WITHIN = Duration.ofSeconds(15);

    /** How often the session expires. The second expiry shows whether the program also monitors the session that replaced the first. */
    private static final int EXPIRIES = 2;

    private static final Note<String> FOLDER = Note.text("registration-trial");
    private static final Note<String> TRIAL_OVER = Note.text("registration-trial-over");
    private static final Note<Long> REQUIRED_TIMEOUT = Note.number("least-session-timeout");
    private static final Note<Long> TIMEOUT = Note.number("session-timeout");
    private static final Note<Reconnect> RECONNECT = Note.choice("came-back", Reconnect.class);
    private static final Note<String> WAIT_FOR_SECOND_REGISTRATION = Note.text("time-for-a-second-registration");
    private static final Note<Boolean> OWN_SESSION = Note.flag("registered-again-by-itself");

    // Each of these three notes is followed by an observation of the folder znode.
    private static final Note<String> AFTER_START = Note.text("registered-after-start");
    private static final Note<String> AFTER_CUT = Note.text("registered-after-cut");
    private static final Note<String> AFTER_EXPIRY = Note.text("registered-after-expiry");

    /** Whether the client reconnected to its session. */
    enum Reconnect {
        IN_TIME,
        TOO_LATE,
        NOT
    }

    static Map<String, Judge> judges() {
        return Map.of(
                "one-ephemeral-is-registered",
                e -> of(e).oneIsRegistered(),
                "same-session-after-a-cut",
                e -> of(e).survivesADisconnect(),
                "one-registration-after-expiry",
                e -> of(e).registersAfterExpiry(),
                "never-two-at-once",
                e -> of(e).neverTwoAtOnce());
    }

    static SessionsJudges of(Evidence evidence) {
        Evidence trial = evidence.since(FOLDER).before(TRIAL_OVER);
        return new SessionsJudges(trial, require(trial.find(FOLDER), "your program was not run"));
    }

    Verdict oneIsRegistered() {
        Checks.requireCallable(trial, "keepRegistered(String folder)");
        List<Znode> observed = require(lastZnodesAfter(AFTER_START), "the folder was not read");
        if (observed.size() != 1) {
            return trial.expected("one znode below {0}", folder)
                    .at(AFTER_START)
                    .withCallEnd()
                    .actual("registered: {0}", names(observed));
        }
        // Attach the observation to these failures and not the wait before it, because on a busy machine a wait makes a
        // verdict unknown.
        if (observed.get(0).ephemeralOwner() == 0) {
            return trial.expected("an ephemeral znode, which goes with its session")
                    .at(Event.TreeSeen.class)
                    .withCallEnd()
                    .actual("{0} is persistent", names(observed));
        }
        // Older histories of format 1 lack the note REQUIRED_TIMEOUT. Their disconnect was shorter, so 4 s were enough.
        long requiredTimeout = trial.find(REQUIRED_TIMEOUT).orElse(4_000L);
        Failure failure = trial.expected(
                        "a session of connectString() with a timeout of at least {0} ms", requiredTimeout)
                .at(Event.TreeSeen.class);
        long timeout =
                trial.find(TIMEOUT).orElseThrow(() -> stopWith(failure.actual("a session that was opened elsewhere")));
        return timeout < requiredTimeout
                ? failure.actual("a timeout of {0} ms", timeout)
                : pass("one ephemeral znode, of a session with a timeout of {0} ms", timeout);
    }

    Verdict survivesADisconnect() {
        return afterDisconnect().orElseGet(() -> incomplete("the connection was not cut"));
    }

    private Optional<Verdict> afterDisconnect() {
        // The trial disconnects a program a second time, after the expiries, only if the program survived the first
        // disconnect.
        Optional<Znode> before = onlyZnodeAfter(snapshots(AFTER_CUT).size() < 2 ? AFTER_START : AFTER_EXPIRY);
        Optional<List<Znode>> observed = lastZnodesAfter(AFTER_CUT);
        if (before.isEmpty() || observed.isEmpty() || !trial.had(FaultKind.CUT_OFF)) {
            return Optional.empty();
        }
        boolean stayed = observed.get().stream()
                .anyMatch(znode -> znode.czxid() == before.get().czxid());
        Reconnect reconnect = trial.find(RECONNECT).orElse(Reconnect.NOT);
        if (stayed && reconnect == Reconnect.IN_TIME) {
            return Optional.of(pass("the client reconnected to its session, and its znode stayed"));
        }
        if (reconnect == Reconnect.TOO_LATE) {
            return Optional.of(
                    unknown("the client reconnected only when its session had expired: the machine is too busy"));
        }
        Failure failure = trial.expected("the same session goes on, and {0} stays", names(List.of(before.get())))
                .at(AFTER_CUT)
                .withCallEnd();
        return Optional.of(
                stayed
                        ? failure.actual("no client reconnected to the session")
                        : failure.actual("the session was given up; registered: {0}", names(observed.get())));
    }

    Verdict registersAfterExpiry() {
        if (onlyZnodeAfter(AFTER_START).isEmpty()
                || lastZnodesAfter(AFTER_EXPIRY).isEmpty()
                || !trial.had(FaultKind.SESSION_EXPIRED)) {
            return incomplete("no session has expired");
        }
        List<Znode> observed = lastZnodesAfter(AFTER_EXPIRY).orElseThrow();
        int expiries = snapshots(AFTER_EXPIRY).size();
        Failure failure = trial.expected(
                "one ephemeral znode of a new session, within {0} s of the end of the old one",
                REGISTER_WITHIN.toSeconds());
        if (observed.size() != 1) {
            return failure.at(AFTER_EXPIRY)
                    .withCallEnd()
                    .actual("registered after expiry number {0}: {1}", expiries, names(observed));
        }
        if (observed.get(0).ephemeralOwner() == 0) {
            return failure.at(Event.TreeSeen.class).actual("{0} is persistent", names(observed));
        }
        if (!trial.has(OWN_SESSION)) {
            return incomplete("the owner of the new session was not recorded");
        }
        if (!trial.get(OWN_SESSION)) {
            return failure.at(Event.TreeSeen.class)
                    .actual("{0} belongs to a session that was opened elsewhere", names(observed));
        }
        return expiries < EXPIRIES
                ? incomplete("the new session has not expired")
                : trial.unlessStarved(
                        WAIT_FOR_SECOND_REGISTRATION, pass("registered once more, by a new session, each time"));
    }

    Verdict neverTwoAtOnce() {
        return twoAtOnce()
                .orElseGet(() -> lastZnodesAfter(AFTER_EXPIRY).isEmpty()
                        ? incomplete("the trial did not finish")
                        : trial.unlessStarved(WAIT_FOR_SECOND_REGISTRATION, pass("never more than one znode")));
    }

    private Optional<Verdict> twoAtOnce() {
        Set<String> present = new LinkedHashSet<>();
        for (Event.ZnodeChanged change : trial.all(Event.ZnodeChanged.class)) {
            if (change.change() == Event.Change.DELETED) {
                present.remove(change.path());
            } else if (change.path().startsWith(folder + "/")) {
                present.add(change.path());
            }
            if (present.size() > 1) {
                return Optional.of(trial.expected("at most one znode at any time")
                        .at(change)
                        .actual(
                                "at the same time: {0}",
                                present.stream().map(this::name).toList()));
            }
        }
        return Optional.empty();
    }

    /** The znodes that were registered in each observation that follows this note. */
    private List<List<Znode>> snapshots(Note<String> when) {
        List<List<Znode>> snapshots = new ArrayList<>();
        boolean followsNote = false;
        for (Event event : trial.history().events()) {
            followsNote |= when.matches(event);
            if (followsNote && event instanceof Event.TreeSeen observed) {
                snapshots.add(new Subtree(observed).descendants());
                followsNote = false;
            }
        }
        return snapshots;
    }

    private Optional<List<Znode>> lastZnodesAfter(Note<String> when) {
        return snapshots(when).stream().reduce((one, next) -> next);
    }

    private Optional<Znode> onlyZnodeAfter(Note<String> when) {
        return lastZnodesAfter(when).filter(observed -> observed.size() == 1).map(observed -> observed.get(0));
    }

    private List<String> names(List<Znode> znodes) {
        return znodes.stream().map(znode -> name(znode.path())).toList();
    }

    private String name(String path) {
        return path.substring(folder.length() + 1);
    }

    private Verdict incomplete(String why) {
        boolean failsElsewhere = twoAtOnce().isPresent()
                || afterDisconnect().filter(Verdict.Fail.class::isInstance).isPresent();
        return failsElsewhere ? skipped("another problem stopped the check before this was tested") : unknown(why);
    }
}
