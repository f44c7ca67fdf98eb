package quorumbook.labs.history.invariant;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.text.Texts;

/**
 * In every observation of a partition, each in-sync replica has every record that was acknowledged with {@code acks=all} before that
 * observation.
 *
 * @param least how many log end offsets of in-sync replicas must have been compared with an acknowledged offset
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record IsrHoldsWhatWasAcknowledged(String topic, int least) implements Invariant {
    public IsrHoldsWhatWasAcknowledged {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "log ends of in-sync replicas to compare with");
    }

    @Override
    public Judgement look(History history) {
        List<Operation> sends = Operations.of(history)
                .where(operation -> operation.request().asksAllReplicas()
                        && operation.position().isPresent());
        int compared = 0;
        for (int index = 0; index < history.events().size(); index++) {
            if (!(history.events().get(index) instanceof Event.PartitionSeen observation)
                    || !observation.topic().equals(topic)) {
                continue;
            }
            Optional<Operation> last = lastBefore(history, sends, observation, index);
            if (last.isEmpty()) {
                continue;
            }
            long offset = last.get().position().orElseThrow().at();
            for (Event.Replica replica : observation.replicas()) {
                if (!replica.inSync() || replica.logEnd().isEmpty()) {
                    continue;
                }
                compared++;
                if (replica.logEnd().getAsLong() <= offset) {
                    return new Judgement.Broken(
                            Texts.of("offset {0} of {1} on every in-sync replica", offset, partition(observation)),
                            Texts.of(
                                    "broker {0} is in sync and its log ends at {1}",
                                    replica.broker(), replica.logEnd().getAsLong()),
                            List.of(last.get().ended(), index));
                }
            }
        }
        int comparisons = compared;
        return minimum(least)
                .cannotTellIfBelow(comparisons)
                .orElseGet(() -> new Judgement.Holds(Texts.of(
                        "{0} log ends of in-sync replicas, each beyond what had been acknowledged", comparisons)));
    }

    /** The send with the highest offset among those that were acknowledged before the observation began. */
    private static Optional<Operation> lastBefore(
            History history, List<Operation> sends, Event.PartitionSeen observation, int index) {
        return sends.stream()
                .filter(send -> send.position().orElseThrow().log().equals(partition(observation)))
                .filter(send -> send.ended() < index
                        && !history.events().get(send.ended()).at().isAfter(observation.at()))
                .max((one, other) -> Long.compare(
                        one.position().orElseThrow().at(),
                        other.position().orElseThrow().at()));
    }

    private static String partition(Event.PartitionSeen observation) {
        return observation.topic() + "-" + observation.partition();
    }
}
