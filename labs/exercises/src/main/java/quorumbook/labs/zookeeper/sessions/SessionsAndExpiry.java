package quorumbook.labs.zookeeper.sessions;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ZooKeeperFaults;

/**
 * Teaches the difference between a lost connection and an expired session. The learner predicts when a killed client's ephemeral znode is
 * deleted, and writes {@code keepRegistered(folder)}, which must wait for a reconnection and register again after an expiry.
 */
public final class SessionsAndExpiry extends Exercise {
    private static final Claim TIMEOUT_PREDICTED = Claim.of(
            "you-foretold-the-timeout",
            "you predicted the timeout that the server grants",
            KilledClient::timeoutWasPredicted);
    private static final Claim DELETION_PREDICTED =
            Claim.of("you-foretold-the-end", "you predicted when the znode goes", KilledClient::deletionWasPredicted);
    static final Claim REGISTERED = Claim.of(
                    "one-ephemeral-is-registered", "at its start, keepRegistered(folder) registers one ephemeral znode")
            .calling("keepRegistered(String folder)");
    static final Claim SAME_SESSION = Claim.of(
                    "same-session-after-a-cut", "after a short disconnect the session and its znode are the same")
            .after(REGISTERED);
    private static final Claim RENEWED = Claim.of(
                    "one-registration-after-expiry", "after the session has expired, a new one is registered once")
            .after(REGISTERED);
    static final Claim NEVER_TWO = Claim.of("never-two-at-once", "at no time are two znodes registered")
            .after(REGISTERED);

    public SessionsAndExpiry() {
        super(withHeadlines(named("zookeeper/sessions"))
                .revision(2)
                .given(draw -> draw.word("members", "/members-").number("asked", 300, 600))
                .asks(KilledClient.TIMEOUT_QUESTION, KilledClient.DELETION_QUESTION)
                .znode("$members", "")
                .program(1, TIMEOUT_PREDICTED, DELETION_PREDICTED, REGISTERED, SAME_SESSION, RENEWED, NEVER_TWO)
                .script(KilledClient::runIfDue)
                .independentSearches(
                        REGISTERED.holdsWhen("your program registers", RegisterScenarios::start),
                        SAME_SESSION
                                .holdsWhen("the connection is cut", RegisterScenarios::cut)
                                .startedEarly(),
                        RENEWED.holdsWhen(
                                        "sessions expire",
                                        RegisterScenarios::expiries,
                                        RegisterScenarios::expiryAfterCut,
                                        RegisterScenarios::cutAfterExpiry)
                                .startedEarly(),
                        NEVER_TWO
                                .holdsWhen(
                                        "a create or its reply is lost",
                                        RegisterScenarios::lossInFirstSession,
                                        RegisterScenarios::lossInRenewedSession)
                                .budget(16)
                                .parallelism(12)
                                .startedEarly(),
                        RENEWED.holdsWhen("the old znode outlives Expired", RegisterScenarios::earlyExpiry)
                                .budget(6)
                                .startedEarly()
                                .addedLater(),
                        RENEWED.holdsForOrdinaryData(
                                        "the data is varied",
                                        RegisterScenarios::ordinaryFolder,
                                        RegisterScenarios::lossInOrdinaryFolder)
                                .startedEarly())
                .extended(ZooKeeperFaults.searches(RegisterScenarios::registerUnderFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, SAME_SESSION, RENEWED)
                .shares(3, REGISTERED, NEVER_TWO)
                .shares(2, TIMEOUT_PREDICTED, DELETION_PREDICTED)
                .onlyWith(NEVER_TWO, REGISTERED, SAME_SESSION, RENEWED));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "there is one znode below the folder",
                        "Your code had no znode registered when the check looked for it.")
                .onFailure(
                        "the znode is ephemeral, so that it goes with its session",
                        "Your code registered a persistent znode.")
                .onFailure(
                        "the program opens its session with connectString()",
                        "Your code used a session that it had not opened with connectString().")
                .onFailure(Registration.OTHERS_STAY, "Your code deleted the znode of another instance.")
                .onFailure("the session has a timeout of at least {0} ms", "Your session's timeout is too short.")
                .onFailure(
                        "the same session goes on after a cut",
                        "Your code did not continue its session after a short disconnection.")
                .onFailure(
                        "the session and its znode {0} stay",
                        "Your code gave up its session or its znode after a short disconnection.")
                .onFailure(
                        "a new session has one znode within {1} s",
                        "Your code did not register again after its session had expired.")
                .onFailure(
                        "there is at most one znode at any time",
                        "Your code had several znodes registered at the same time.");
    }
}
