package quorumbook.labs.zookeeper.sessions;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Exercise;

/**
 * Disconnected is not expired. The learner predicts when a killed client's ephemeral znode goes, and writes
 * {@code keepRegistered(folder)}, which must wait out a lost connection and register again after a lost session.
 */
public final class SessionsAndExpiry extends Exercise {

    public SessionsAndExpiry() {
        super(named("zookeeper/sessions")
                .given(draw -> draw.word("members", "/members-").number("asked", 300, 600))
                .asks(KilledClient.GRANTED, KilledClient.GONE)
                .znode("$members", "")
                .trial(1, trial -> {
                    KilledClient.runIfDue(trial);
                    new RegisterScenario(trial).run();
                }));
    }

    @Override
    public List<Check> checks() {
        String registered = "one-ephemeral-is-registered";
        return List.of(
                check(
                        "you-foretold-the-timeout",
                        "you predicted the timeout that the server grants",
                        KilledClient::timeoutWasPredicted),
                check("you-foretold-the-end", "you predicted when the znode goes", KilledClient::endWasPredicted),
                check(
                        registered,
                        "keepRegistered(folder) registers one ephemeral znode",
                        e -> RegisterChecks.of(e).oneIsRegistered()),
                check(
                                "same-session-after-a-cut",
                                "after a short disconnect the session and its znode are the same",
                                e -> RegisterChecks.of(e).survivesADisconnect())
                        .after(registered),
                check(
                                "one-registration-after-expiry",
                                "after the session has expired, a new one is registered once",
                                e -> RegisterChecks.of(e).registersAfterExpiry())
                        .after(registered),
                check(
                                "never-two-at-once",
                                "at no time are two znodes registered",
                                e -> RegisterChecks.of(e).neverTwoAtOnce())
                        .after(registered));
    }
}
