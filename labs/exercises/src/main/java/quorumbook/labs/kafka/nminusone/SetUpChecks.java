package quorumbook.labs.kafka.nminusone;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kafka.nminusone.NMinusOne.Topic;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.probe.ReplicaProbe;

/** The checks that must pass before the trial kills brokers. */
final class SetUpChecks {
    private SetUpChecks() {}

    static Verdict everyBrokerRuns(Evidence evidence) {
        List<String> down = evidence.get(Replicas.DOWN);
        return down.isEmpty()
                ? pass("all three run")
                : evidence.expected(
                                "all brokers run: the check kills one after the other, and waits each time until it has left the ISR")
                        .see("/start {0}", String.join(" ", down))
                        .at(Replicas.DOWN)
                        .actual("down: {0}", down);
    }

    static Verdict aReplicaOnEachBroker(Evidence evidence) {
        for (Topic topic : Topic.values()) {
            String name = topic.nameIn(evidence.given());
            Set<Integer> seenPartitionNumbers = new HashSet<>();
            List<Event.PartitionSeen> partitions = evidence.since(Replicas.DOWN).all(Event.PartitionSeen.class).stream()
                    .filter(seen -> seen.topic().equals(name) && seenPartitionNumbers.add(seen.partition()))
                    .toList();
            Failure failure = evidence.expected("{0} with one partition on brokers 1, 2 and 3", name)
                    .see("kafka-topics --describe --topic {0}", name)
                    .at(partitions.toArray(Event[]::new));
            if (partitions.isEmpty()) {
                return failure.see("kafka-topics --list").at(Replicas.DOWN).actual("there is no such topic");
            }
            if (partitions.size() > 1) {
                return failure.actual("{0} partitions", partitions.size());
            }
            List<Integer> brokers = partitions.get(0).replicas().stream()
                    .map(Event.Replica::broker)
                    .sorted()
                    .distinct()
                    .toList();
            if (brokers.size() < NMinusOne.BROKERS) {
                return brokers.size() == 1
                        ? failure.actual("one replica: when its broker dies, everything is gone")
                        : failure.actual("replicas on {0} brokers: {1}", brokers.size(), brokers);
            }
            require(ReplicaProbe.isFullyInSync(partitions.get(0)), "not every replica of {0} is in sync yet", name);
        }
        return pass("both have a replica on each broker, all in sync");
    }

    static Verdict minInsyncReplicasAreAsAsked(Evidence evidence) {
        for (Topic topic : Topic.values()) {
            String name = topic.nameIn(evidence.given());
            Note<String> minimum = Replicas.MINIMUM.of(name);
            if (!evidence.get(minimum).equals(Integer.toString(topic.minimum()))) {
                return evidence.expected("{0} with min.insync.replicas={1}", name, topic.minimum())
                        .see("kafka-configs --describe --all --entity-type topics --entity-name {0}", name)
                        .at(minimum)
                        .actual("min.insync.replicas={0}", evidence.get(minimum));
            }
        }
        return pass("min.insync.replicas is 1 and 2");
    }

    static Verdict tableIsFilledIn(Evidence evidence) {
        NMinusOne.TABLE.forEach(row -> row.question().answer(evidence));
        NMinusOne.LOST.answer(evidence);
        return pass("five rows");
    }

    /** Each answer is stored with the ISR at that time, which shows that the first broker had left the ISR before the second kill. */
    static Verdict twoWereKilled(Evidence evidence) {
        Prediction<List<String>> first =
                NMinusOne.IN_SYNC.get(0).readAtStep(evidence, each -> followsKill(evidence, each, 1));
        List<String> down = requireKilled(first, 1);
        requireInSync(first, Replicas.aliveBrokerNumbers(down));
        Prediction<List<String>> second =
                NMinusOne.IN_SYNC.get(1).readAtStep(evidence, each -> followsKill(evidence, each, 2));
        down = requireKilled(second, 2);
        List<String> between = evidence.before(second.event())
                .actions()
                .where(done -> !evidence.before(first.event()).contains(done))
                .descriptions();
        if (between.size() != 1) {
            return evidence.expected("one more /kill, and nothing else, between in-sync-1 and in-sync-2")
                    .see("/cluster")
                    .at(second.event())
                    .actual("between them: {0}", between);
        }
        requireInSync(second, Replicas.aliveBrokerNumbers(down));
        return pass("you killed two, the second when the first had left the ISR");
    }

    /** Whether the answer that was given after {@code deadCount} kills lists the brokers that were still running. */
    static boolean namedTheSurvivors(Evidence evidence, int deadCount) {
        Prediction<List<String>> answer = NMinusOne.IN_SYNC
                .get(deadCount - 1)
                .readAtStep(evidence, each -> followsKill(evidence, each, deadCount));
        List<String> down = Replicas.DOWN.in(answer.event()).orElse(List.of());
        return down.size() == deadCount && answer.value().equals(Replicas.aliveBrokerNumbers(down));
    }

    private static boolean followsKill(Evidence evidence, Event.Predicted answer, int deadCount) {
        return Replicas.DOWN.in(answer).orElse(List.of()).size() == deadCount
                && evidence.before(answer).actions().last().map(Actions::verb).equals(Optional.of(Verb.KILLED));
    }

    private static List<String> requireKilled(Prediction<List<String>> prediction, int deadCount) {
        Event.Predicted answer = prediction.event();
        List<String> down = Replicas.DOWN.in(answer).orElse(List.of());
        Failure failure = prediction
                .evidence()
                .expected("{0} dead by /kill when {1} is answered", deadCount, answer.question())
                .see("/cluster")
                .at(answer);
        if (down.size() != deadCount) {
            throw stopWith(failure.actual("down: {0}", down));
        }
        for (String broker : down) {
            Actions actions = prediction
                    .evidence()
                    .before(answer)
                    .actions()
                    .on(NodeId.parse(broker).orElseThrow());
            Event.Done last = actions.last().orElseThrow(() -> stopWith(failure.actual("{0} ended by itself", broker)));
            if (Actions.verb(last) != Verb.KILLED) {
                throw stopWith(failure.actual(
                        "{0} was {1}", broker, Message.of(last.proof().verb())));
            }
        }
        return down;
    }

    private static void requireInSync(Prediction<List<String>> prediction, List<String> alive) {
        Event.Predicted answer = prediction.event();
        for (Topic topic : Topic.values()) {
            String name = topic.nameIn(prediction.evidence().given());
            List<String> inSync = Replicas.IN_SYNC
                    .of(topic.key())
                    .in(answer)
                    .orElseThrow(() -> stopWith(unknownThen(
                            "/await, then kill two once more",
                            "no broker reported the ISR of {0} when {1} was answered",
                            name,
                            answer.question())));
            if (!inSync.equals(alive)) {
                throw stopWith(prediction
                        .evidence()
                        .expected("in sync in {0} when {1} is answered: {2}", name, answer.question(), alive)
                        .see("kafka-topics --describe --topic {0}", name)
                        .at(answer)
                        .actual("{0}; a dead broker is still in the ISR for some seconds", inSync));
            }
        }
        if (!prediction.value().equals(alive)) {
            throw stopWith(prediction.wrong().actual("in sync were {0}", alive));
        }
    }
}
