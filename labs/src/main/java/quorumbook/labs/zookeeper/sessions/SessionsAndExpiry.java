package quorumbook.labs.zookeeper.sessions;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/**
 * Disconnected is not expired. The learner predicts when a killed client's ephemeral znode goes, and writes
 * {@code keepRegistered(folder)}, which must wait out a lost connection and register again after a lost session.
 */
public final class SessionsAndExpiry extends Exercise {
    static final String REGISTERED = "one-ephemeral-is-registered";
    static final String SAME_SESSION = "same-session-after-a-cut";
    static final String RENEWED = "one-registration-after-expiry";
    static final String NEVER_TWO = "never-two-at-once";

    private static final String START = "your program registers";
    private static final String CUT = "the connection is cut";
    private static final String EXPIRY = "sessions expire";
    private static final String LOSS = "a create or its reply is lost";

    public SessionsAndExpiry() {
        super(named("zookeeper/sessions")
                .revision(2)
                .given(draw -> draw.word("members", "/members-").number("asked", 300, 600))
                .asks(KilledClient.GRANTED, KilledClient.GONE)
                .znode("$members", "")
                .trial(1, trial -> {
                    KilledClient.runIfDue(trial);
                    trial.search(
                            Search.when(START, RegisterScenarios::start),
                            Search.when(CUT, RegisterScenarios::cut).startedEarly(),
                            Search.when(
                                            EXPIRY,
                                            RegisterScenarios::expiries,
                                            RegisterScenarios::expiryAfterCut,
                                            RegisterScenarios::cutAfterExpiry)
                                    .startedEarly(),
                            Search.when(
                                            LOSS,
                                            RegisterScenarios::lossInFirstSession,
                                            RegisterScenarios::lossInRenewedSession)
                                    .budget(16)
                                    .parallelism(12)
                                    .startedEarly());
                }));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        "you-foretold-the-timeout",
                        "you predicted the timeout that the server grants",
                        KilledClient::timeoutWasPredicted),
                check("you-foretold-the-end", "you predicted when the znode goes", KilledClient::endWasPredicted),
                check(
                        REGISTERED,
                        "keepRegistered(folder) registers one ephemeral znode",
                        Checks.callable("keepRegistered(String folder)", Checks.completes(START))),
                check(
                                SAME_SESSION,
                                "after a short disconnect the session and its znode are the same",
                                Checks.completes(CUT))
                        .after(REGISTERED),
                check(RENEWED, "after the session has expired, a new one is registered once", Checks.completes(EXPIRY))
                        .after(REGISTERED),
                check(NEVER_TWO, "at no time are two znodes registered", Checks.completes(LOSS))
                        .after(REGISTERED));
    }
}
