package quorumbook.labs.zookeeper.quorumloss;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.Collections;
import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Question;

/** Four servers lose their majority: what still works, and a client whose writes neither vanish nor double. */
public final class QuorumLoss extends Exercise {
    static final String WORKS = "append-works";
    static final String WAITS = "append-waits-for-a-majority";
    static final String STORED_ONCE = "write-in-flight-is-stored-once";

    private static final Question<Long> TOLERATED =
            new Question<>("tolerated", "How many of four servers can fail while writes go on?", AnswerType.number());
    private static final Question<Boolean> READS =
            new Question<>("reads", "Without a majority, do the remaining servers answer reads?", AnswerType.yesOrNo());

    /** No session may expire during an outage, even on a slow machine. */
    private static final int SESSION_MILLIS = 60_000;

    public QuorumLoss() {
        super(named("zookeeper/quorum-loss")
                .on(
                        Ensemble.of(4)
                                .with(ServerSettings.DEFAULT
                                        .with("minSessionTimeout", SESSION_MILLIS)
                                        .with("maxSessionTimeout", SESSION_MILLIS)),
                        Capability.PAUSE)
                .given(draw -> draw.word("log", "/log-"))
                .asks(TOLERATED, READS)
                .znode("$log", "")
                .trial(2, trial -> new Outages(trial).run()));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check("tolerance-was-predicted", "you predicted how many failures four servers tolerate", e -> {
                    long tolerated = e.phase(Outages.EXPERIMENT).get(Outages.TOLERATED);
                    return TOLERATED
                            .answer(e)
                            .compare(
                                    tolerated,
                                    "writes went on with {0} down, but not with one more: a majority of four is three",
                                    tolerated);
                }),
                check(
                        "reads-were-predicted",
                        "you predicted whether a minority answers reads",
                        e -> READS.answer(e)
                                .compare(
                                        e.phase(Outages.EXPERIMENT).get(Outages.READ),
                                        "the read failed: a server without a leader closes all client connections")),
                check(
                        WORKS,
                        "append stores one entry",
                        Checks.callable("append(String log, String id)", Checks.completes(Outages.HEALTHY))),
                check(WAITS, "append returns only after a majority has the entry", QuorumLoss::waits)
                        .after(WORKS),
                check(
                                STORED_ONCE,
                                "a write that the outage interrupts is stored once",
                                e -> once(e, Outages.IN_FLIGHT, "was sent as the majority failed"))
                        .after(WAITS),
                check(
                                "write-during-the-outage-is-stored-once",
                                "a write that begins in the outage is stored once",
                                e -> once(e, Outages.DURING, "began without a majority"))
                        .after(WAITS));
    }

    private static Verdict waits(Evidence evidence) {
        Evidence outage = evidence.phase(Outages.OUTAGE);
        return outage.get(Outages.RETURNED_EARLY)
                ? outage.expected("without a majority, append(…) does not return")
                        .at(Event.Inflicted.class)
                        .actual("it returned, although no server could have acknowledged the write")
                : pass(
                        "both calls returned once the majority was back; further cases passed: {0}",
                        Checks.casesPassed(evidence.lastTrial()));
    }

    private static Verdict once(Evidence evidence, String id, String which) {
        Evidence healed = evidence.phase(Outages.OUTAGE);
        int copies = Collections.frequency(healed.tree().childData().values(), id);
        return copies == 1
                ? pass("the log has {0} once", id)
                : healed.expected("the log has one entry for {0}, which {1}", id, which)
                        .at(Event.TreeSeen.class)
                        .actual("it has {0}", copies);
    }
}
