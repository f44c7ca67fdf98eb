package quorumbook.labs.kafka.acks;

import static quorumbook.labs.kit.Verdicts.firstFailureOf;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.unknown;

import java.util.List;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.invariant.NoAcknowledgedRecordLost;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;

/** The checks of the exercise kafka/acks. They judge the last trial's topic, the program's records and the predictions. */
final class AcksChecks {
    private AcksChecks() {}

    static Verdict topic(Evidence trial) {
        Event.TopicSeen topic = trial.last(Event.TopicSeen.class);
        Failure failure = trial.expected("{0} with 1 partition, 3 replicas, min.insync.replicas=2", topic.topic())
                .at(topic);
        if (topic.partitions().isEmpty()) {
            return failure.see("kafka-topics --list").actual("there is no such topic");
        }
        String actual = Message.of(
                "partitions: {0}, replicas: {1}, min.insync.replicas={2}",
                topic.partitions().size(),
                topic.partitions().get(0).replicas(),
                trial.get(AcksScript.MIN_IN_SYNC_REPLICAS));
        boolean right = topic.partitions().size() == 1
                && topic.partitions().get(0).replicas() == 3
                && trial.get(AcksScript.MIN_IN_SYNC_REPLICAS).equals("2");
        return right
                ? pass("{0}", actual)
                : failure.see("kafka-topics --describe --topic {0}", topic.topic())
                        .actual("{0}", actual);
    }

    static Verdict allAreAcknowledged(Evidence trial) {

        long reported = trial.get(AcksScript.REPORTED_WITHOUT_FAULTS);
        if (reported == AcksScript.RECORDS_WITHOUT_FAULTS) {
            return pass("all {0} were reported while nothing was wrong", reported);
        }
        Failure failure = trial.expected(
                        "{0} values reported as acknowledged while nothing is wrong", AcksScript.RECORDS_WITHOUT_FAULTS)
                .at(AcksScript.REPORTED_WITHOUT_FAULTS);
        String end = Message.of(trial.find(AcksScript.END_WITHOUT_FAULTS).orElse("went on"));
        return trial.find(Sender.OTHER_REPORT)
                .map(other ->
                        failure.actual("{0} were reported, and send {1}; it also reported: {2}", reported, end, other))
                .orElseGet(() -> failure.actual("{0} were reported, and send {1}", reported, end));
    }

    static Verdict noneIsLost(Evidence trial) {
        List<Round> rounds = Round.all(trial);
        for (Round round : rounds) {
            Verdict verdict = round.verdict();
            if (!(verdict instanceof Verdict.Pass)) {
                return verdict;
            }
        }
        long effective = rounds.stream().filter(Round::wasEffective).count();
        require(
                effective >= Round.EFFECTIVE_ROUNDS_NEEDED,
                "only {0} of the {1} rounds that are needed showed anything: in the others the machine was too busy, even acks=1 lost nothing, or send had not returned long after them",
                effective,
                Round.EFFECTIVE_ROUNDS_NEEDED);
        return pass("no reported record was lost in {0} rounds that lost records with acks=1", effective);
    }

    static Verdict predictions(Evidence trial) {
        List<Round> rounds = Round.all(trial);
        for (String acks : Acks.ACKS_SETTINGS) {
            for (Round round : rounds) {
                if (round.within().satisfies(new NoAcknowledgedRecordLost(round.referenceTopic(acks), 1))
                        instanceof Verdict.Unknown undecided) {
                    return unknown(
                            "what acks={0} lost in round {1} is not known: {2}", acks, round.number(), undecided.why());
                }
            }
            require(
                    acks.equals("all") || rounds.stream().anyMatch(round -> round.lost(acks) > 0),
                    "the fault lost nothing with acks={0}, so it shows nothing",
                    acks);
        }
        return firstFailureOf(
                Acks.ACKS_SETTINGS,
                acks -> Acks.question(acks).answer(trial).compare(lost(rounds, acks) > 0, "{0}", result(rounds, acks)));
    }

    /** Describes what the reference producer with this acks setting lost in all rounds. */
    static String result(List<Round> rounds, String acks) {
        String losses = Message.of(
                "with acks={0}, {1} of {2} acknowledged records were lost",
                acks,
                lost(rounds, acks),
                rounds.stream().mapToInt(round -> round.acknowledged(acks)).sum());
        if (!acks.equals("all")) {
            return losses;
        }
        return Message.of(
                "{0}; {1} more were never acknowledged, because the leader waited for the paused followers",
                losses,
                rounds.stream().mapToInt(round -> round.unacknowledged(acks)).sum());
    }

    private static int lost(List<Round> rounds, String acks) {
        return rounds.stream().mapToInt(round -> round.lost(acks)).sum();
    }
}
