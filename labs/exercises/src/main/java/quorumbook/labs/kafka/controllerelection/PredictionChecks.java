package quorumbook.labs.kafka.controllerelection;

import static quorumbook.labs.kit.Verdicts.firstFailure;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknown;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.kafka.controllerelection.ControllerElection.Wait;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;

/** Compares the learner's predictions with what happened after the controller was killed and {@code /controller} was deleted. */
final class PredictionChecks {
    private PredictionChecks() {}

    static Deadline deadline(Evidence evidence) {
        return Deadline.within(
                Succession.of(evidence.history())
                        .map(succession -> evidence.part(0, succession.killIndex()))
                        .orElse(evidence),
                "the controller is killed");
    }

    private static <T> Prediction<T> answer(Evidence evidence, Question<T> question) {
        if (Succession.of(evidence.history()).isEmpty()) {
            throw stopWith(skipped("kill the controller first"));
        }
        return question.answer(evidence, deadline(evidence));
    }

    static Verdict rule(Evidence evidence) {
        Prediction<String> prediction = answer(evidence, ControllerElection.ELECTION_RULE);
        return prediction.compare(
                "first",
                prediction.value().equals("zxid")
                        ? "that is how ZooKeeper's servers choose their leader; brokers are clients, and do not vote"
                        : "all brokers ask to create the same znode, and ZooKeeper grants it once, to the request that comes first; no number is compared");
    }

    static Verdict waits(Evidence evidence) {
        Prediction<Wait> kill = answer(evidence, ControllerElection.AFTER_KILL);
        Prediction<Wait> deletion = answer(evidence, ControllerElection.AFTER_DELETE);
        return firstFailure(
                () -> kill.compare(
                        Wait.SESSION,
                        "the new controller was elected only when the dead broker's session had ended, because its ephemeral znode stayed until then"),
                () -> deletion.compare(
                        Wait.AT_ONCE, "it came at once: every broker watches the znode, and no session had to end"));
    }

    static Verdict epoch(Evidence evidence) {
        Prediction<Long> prediction = answer(evidence, ControllerElection.EPOCH);
        Succession succession = ControllerChecks.succession(evidence);
        OptionalLong after =
                succession.afterDeletion().map(ControllerTerm::epoch).orElse(OptionalLong.empty());
        require(after.isPresent() && succession.endedTerm().epoch().isPresent(), "the last epoch was not seen");
        long epochIncrease =
                after.orElseThrow() - succession.endedTerm().epoch().orElseThrow();
        return prediction.compare(epochIncrease, "{0} more: each new controller takes the next epoch", epochIncrease);
    }

    static Verdict leader(Evidence evidence) {
        Prediction<Integer> prediction = answer(evidence, ControllerElection.NEW_LEADER);
        Succession succession = ControllerChecks.succession(evidence);
        ZnodeObservations before =
                ZnodeObservations.of(evidence.history().events().subList(0, succession.killIndex()));
        List<Verdict> verdicts = IntStream.range(0, ControllerElection.BROKERS)
                .filter(partition -> before.last(ControllerZnodes.state(evidence.given("topic"), partition))
                        .flatMap(PartitionState::parse)
                        .filter(state -> state.isLedBy(succession.broker()))
                        .isPresent())
                .mapToObj(partition -> leader(prediction, succession, partition))
                .toList();
        // A broker that took over a partition after an earlier kill leads two partitions, and the learner may mean
        // either.
        return verdicts.stream()
                .filter(Verdict.Pass.class::isInstance)
                .findFirst()
                .or(() -> verdicts.stream().findFirst())
                .orElseGet(() -> unknownThen(
                        ControllerChecks.RESET,
                        "kafka{0} led no partition of {1} when it was killed",
                        succession.broker(),
                        evidence.given("topic")));
    }

    private static Verdict leader(Prediction<Integer> prediction, Succession succession, int partition) {
        String topic = prediction.evidence().given("topic");
        List<Event> events = succession.history().events();
        Optional<Integer> leader =
                ZnodeObservations.of(events.subList(succession.killIndex(), events.size())).all().stream()
                        .filter(seen -> seen.root().equals(ControllerZnodes.state(topic, partition)))
                        .flatMap(seen -> seen.znodes().stream())
                        .flatMap(znode -> PartitionState.parse(znode).stream())
                        .map(PartitionState::leader)
                        .filter(broker -> broker > 0 && broker != succession.broker())
                        .findFirst();
        if (leader.isEmpty()) {
            return unknown("partition {0} has no other leader yet", partition);
        }
        if (leader.get().equals(prediction.value())) {
            return prediction.right("{0} leads", NodeId.kafka(leader.get()));
        }
        int next = ControllerElection.replicas(partition).stream()
                .filter(replica -> replica != succession.broker())
                .findFirst()
                .orElseThrow();
        return leader.get() == next
                ? prediction
                        .wrong()
                        .see("kafka-topics --describe --topic {0}", topic)
                        .actual("broker {0} leads it: the first of its replicas that lives and is in sync", next)
                : unknownThen(
                        ControllerChecks.RESET,
                        "broker {0} was not in sync, so another one leads {1}-{2}",
                        next,
                        topic,
                        partition);
    }
}
