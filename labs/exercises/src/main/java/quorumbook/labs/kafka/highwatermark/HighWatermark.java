package quorumbook.labs.kafka.highwatermark;

import static quorumbook.labs.kit.Verdicts.firstFailure;
import static quorumbook.labs.kit.Verdicts.pass;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.PartitionProbe;

/**
 * The exercise in which the learner predicts how many records a consumer can read (the high watermark decides), and where the old leader
 * truncates its log after a failover (the leader epoch decides).
 */
public final class HighWatermark extends Exercise {
    private static final Question<Long> READABLE = new Question<>(
            "readable", "How many records can a consumer read now, before the failover?", AnswerType.number());
    private static final Question<Long> TRUNCATES_TO = new Question<>(
            "truncates-to",
            "kafka2 takes over, and kafka1 returns as a follower. To which offset does kafka1 truncate its log?",
            AnswerType.number());

    public HighWatermark() {
        super(named("kafka/high-watermark")
                .on(KRaft.separate(3, 1).with(Replication.SETTINGS), Capability.KILL, Capability.PAUSE)
                .given(draw -> draw.word("trades", "trades-"))
                .setUp(UnevenLogs::setUp)
                .asks(READABLE, TRUNCATES_TO)
                .inspect(UnevenLogs::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(7, "reading-was-predicted", "truncation-was-predicted")
                .shares(6, "kafka2-took-over")
                .independent("reading-was-predicted", "truncation-was-predicted")
                .predictsFrom("reading-was-predicted", READABLE, e -> e.get(UnevenLogs.CONSUMED))
                .predicts("truncation-was-predicted", TRUNCATES_TO, (long) UnevenLogs.RECORDS_ON_KAFKA2)
                .part(
                        "kafka2-took-over",
                        e -> e.actions().nodes().stream()
                                .limit(2)
                                .toList()
                                .equals(List.of(NodeId.kafka(1), NodeId.kafka(2)))));
    }

    @Override
    public boolean isAtRest(Bench bench) throws IOException {
        return new PartitionProbe(bench, bench.given().value("trades")).isSettled();
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        return evidence.actions()
                .first()
                .filter(any -> deadline(evidence).metBy(evidence, READABLE, TRUNCATES_TO) instanceof Verdict.Fail)
                .map(any -> "You changed a server before you had answered both questions.");
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return deadline(Evidence.of(history)).inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String failover = "kafka2-took-over";
        return List.of(
                check(failover, "kafka2 took over from kafka1, and all brokers run again", HighWatermark::judgeFailover)
                        .onFailure("The failover from kafka1 to kafka2 has not happened as the task describes.")
                        .onFailure("all brokers run again after the failover", "Not all brokers are running."),
                check(
                                "reading-was-predicted",
                                "you predicted what a consumer can read",
                                HighWatermark::judgeReadablePrediction)
                        .after(failover),
                check(
                                "truncation-was-predicted",
                                "you predicted where kafka1 truncates",
                                HighWatermark::judgeTruncationPrediction)
                        .after(failover));
    }

    private static Verdict judgeFailover(Evidence evidence) {
        List<String> down = evidence.get(UnevenLogs.NODES_DOWN);
        if (!down.isEmpty()) {
            return evidence.expected("all brokers run again after the failover")
                    .see("/cluster")
                    .actual("not running: {0}", down);
        }
        int survivingRecords =
                Replication.survivingOffsets(evidence, evidence.given("trades")).size();
        return survivingRecords == UnevenLogs.RECORDS_ON_KAFKA2
                ? pass("the log continues from what kafka2 had")
                : evidence.expected("kafka1 dies before a follower catches up, and kafka2 becomes the leader")
                        .at(Event.LogSeen.class)
                        .needsReset()
                        .actual(
                                "the topic has {0} of the lab's {1} records, which is not what kafka2 had",
                                survivingRecords, UnevenLogs.RECORDS_ON_KAFKA1);
    }

    private static Deadline deadline(Evidence evidence) {
        return Deadline.within(
                evidence.actions().first().map(evidence::before).orElse(evidence), "you changed a server");
    }

    private static Verdict judgeReadablePrediction(Evidence evidence) {
        long read = evidence.get(UnevenLogs.CONSUMED);
        return firstFailure(
                () -> deadline(evidence).metBy(evidence, READABLE),
                () -> READABLE.answer(evidence, deadline(evidence))
                        .compare(
                                read,
                                "the lab's consumer got {0} of the leader's {1} records: those below the high watermark",
                                read,
                                UnevenLogs.RECORDS_ON_KAFKA1));
    }

    private static Verdict judgeTruncationPrediction(Evidence evidence) {
        long start = evidence.get(UnevenLogs.EPOCH_START);
        return firstFailure(
                () -> deadline(evidence).metBy(evidence, TRUNCATES_TO),
                () -> TRUNCATES_TO
                        .answer(evidence, deadline(evidence))
                        .compare(
                                start,
                                "kafka2's leader epoch starts at offset {0}, so kafka1 kept the records below {0} and removed the rest",
                                start));
    }
}
