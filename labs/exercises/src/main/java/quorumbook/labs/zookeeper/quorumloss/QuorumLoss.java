package quorumbook.labs.zookeeper.quorumloss;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Bench;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.ZooKeeperFaults;

/** Four servers lose their majority. The learner predicts what still works, and writes a client that stores each write exactly once. */
public final class QuorumLoss extends Exercise {
    private static final Question<Long> TOLERANCE_QUESTION = new Question<>(
            "tolerated", "How many of four servers can fail without stopping writes?", AnswerType.number());
    private static final Question<Boolean> READS_QUESTION =
            new Question<>("reads", "Without a majority, do the remaining servers answer reads?", AnswerType.yesOrNo());

    /** No session may expire during an outage, even on a slow machine. */
    private static final int SESSION_MILLIS = 60_000;

    private static final Claim TOLERANCE_PREDICTED = Claim.of(
            "tolerance-was-predicted",
            "you predicted how many failures four servers tolerate",
            QuorumLoss::toleranceWasPredicted);
    private static final Claim READS_PREDICTED = Claim.of(
            "reads-were-predicted", "you predicted whether a minority answers reads", QuorumLoss::readsWerePredicted);
    static final Claim WORKS = Claim.of(
                    "append-works", "append stores one entry", Checks.completes(OutageScript.HEALTHY))
            .calling("append(String log, String id)");
    static final Claim WAITS = Claim.of(
                    "append-waits-for-a-majority",
                    "append returns only after a majority has the entry",
                    QuorumLoss::waitedForMajority)
            .after(WORKS);
    static final Claim STORED_ONCE = Claim.of(
                    "write-in-flight-is-stored-once",
                    "a write that the outage interrupts is stored once",
                    e -> wasStoredOnce(e, OutageScript.IN_FLIGHT_ID, "was sent as the majority failed"))
            .onFailure("append did not store an entry exactly once.")
            .after(WAITS);
    private static final Claim LATER_STORED_ONCE = Claim.of(
                    "write-during-the-outage-is-stored-once",
                    "a write that begins in the outage is stored once",
                    e -> wasStoredOnce(e, OutageScript.DURING_OUTAGE_ID, "began without a majority"))
            .onFailure("append did not store an entry exactly once.")
            .after(WAITS);

    public QuorumLoss() {
        super(withHeadlines(named("zookeeper/quorum-loss"))
                .on(
                        Ensemble.of(4)
                                .with(ServerSettings.DEFAULT
                                        .with("minSessionTimeout", SESSION_MILLIS)
                                        .with("maxSessionTimeout", SESSION_MILLIS)),
                        Capability.PAUSE)
                .given(draw -> draw.word("log", "/log-"))
                .asks(TOLERANCE_QUESTION, READS_QUESTION)
                .znode("$log", "")
                .program(2, TOLERANCE_PREDICTED, READS_PREDICTED, WORKS, WAITS, STORED_ONCE, LATER_STORED_ONCE)
                .script(trial -> new OutageScript(trial).run())
                .extended(ZooKeeperFaults.searches(
                        (run, faults) -> AppendScenarios.withCurrentLeader(run).appendUnderFaults(run, faults))));
    }

    /** The starter code already stores an entry while all servers run, so that claim alone earns no points. */
    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, STORED_ONCE)
                .shares(2, WAITS)
                .searches(
                        STORED_ONCE.holdsWhen(
                                "a reply is lost",
                                run -> AppendScenarios.withCurrentLeader(run).loseOnce(run, Disturbance.lostReply())),
                        LATER_STORED_ONCE.holdsWhen(
                                "a request is lost",
                                run -> AppendScenarios.withCurrentLeader(run).loseOnce(run, Disturbance.lostRequest())))
                .independent(WAITS)
                .onlyWith(WORKS, WAITS, STORED_ONCE, LATER_STORED_ONCE)
                .onlyWith(STORED_ONCE, WAITS, LATER_STORED_ONCE));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "the log has one entry for {0} once append has returned",
                        "append did not store an entry exactly once.")
                .onFailure("append(…) sends a write", "append did not write its entry in time.")
                .onFailure("the log after append(…)", "After append, the log did not have the expected entries.")
                .onFailure("the entry for {0} is persistent", "append stored an entry in an ephemeral znode.")
                .onFailure(
                        "without a majority, append(…) does not return",
                        "append returned while the ensemble had no majority.");
    }

    private static Verdict toleranceWasPredicted(Evidence evidence) {
        long tolerated = evidence.phase(OutageScript.EXPERIMENT).get(OutageScript.TOLERATED_FAILURES);
        return TOLERANCE_QUESTION
                .answer(evidence)
                .compare(
                        tolerated,
                        "writes went on with {0} down, but not with one more: a majority of four is three",
                        tolerated);
    }

    private static Verdict readsWerePredicted(Evidence evidence) {
        return READS_QUESTION
                .answer(evidence)
                .compare(
                        evidence.phase(OutageScript.EXPERIMENT).get(OutageScript.MINORITY_ANSWERED_READ),
                        "the read failed: a server without a leader closes all client connections");
    }

    private static Verdict waitedForMajority(Evidence evidence) {
        Evidence outage = evidence.phase(OutageScript.OUTAGE);
        return outage.get(OutageScript.RETURNED_EARLY)
                ? outage.expected("without a majority, append(…) does not return")
                        .at(Event.Inflicted.class)
                        .actual("it returned, although no server could have acknowledged the write")
                : pass(
                        "both calls returned once the majority was back; further cases passed: {0}",
                        Checks.casesPassed(evidence.lastTrial()));
    }

    private static Verdict wasStoredOnce(Evidence evidence, String id, String writeDescription) {
        Evidence healed = evidence.phase(OutageScript.OUTAGE);
        int copies = Collections.frequency(healed.tree().childData().values(), id);
        return copies == 1
                ? pass("the log has {0} once", id)
                : healed.expected("the log has one entry for {0}, which {1}", id, writeDescription)
                        .at(Event.TreeSeen.class)
                        .actual("it has {0}", copies);
    }

    @Override
    public boolean isExperimentDone(Bench bench, String question) {
        Set<NodeId> down = new HashSet<>();
        for (Event.Done action : Evidence.of(bench.history()).actions().all()) {
            if (Actions.verb(action).takesDown()) {
                down.add(Actions.node(action));
            } else {
                down.remove(Actions.node(action));
            }
            if (down.size() == 2) {
                return true;
            }
        }
        return false;
    }
}
