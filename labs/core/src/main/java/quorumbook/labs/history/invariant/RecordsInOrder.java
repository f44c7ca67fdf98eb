package quorumbook.labs.history.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.invariant.SentRecords.Content;
import quorumbook.labs.text.Texts;

/**
 * Within a partition, the records of one producer are in the order in which the producer sent them. Records with equal content are ignored,
 * because they cannot be distinguished.
 *
 * @param least how many acknowledged records must have been found after another record of the same producer in the same partition
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record RecordsInOrder(String topic, int least) implements Invariant {
    public RecordsInOrder {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "acknowledged records behind another in their partition");
    }

    /** Identifies the records of one producer in one partition. */
    private record ProducerPartition(String client, int partition) {}

    private record StoredSend(Operation send, long offset) {}

    @Override
    public Judgement look(History history) {
        Optional<SentRecords> lastRead = SentRecords.of(history, topic);
        if (lastRead.isEmpty()) {
            return new Judgement.CannotTell(Texts.of("nobody read {0} afterwards", topic));
        }
        Map<Content, Event.LogEntry> firstEntryByContent = new HashMap<>();
        lastRead.get().log().entries().forEach(entry -> firstEntryByContent.putIfAbsent(Content.of(entry), entry));
        Set<Content> ambiguous = ambiguous(lastRead.get().sends());
        Map<ProducerPartition, StoredSend> lastSendByProducer = new HashMap<>();
        // Sends that were not acknowledged are compared too, but they do not count towards the minimum.
        Set<ProducerPartition> acknowledged = new HashSet<>();
        List<String> swapped = new ArrayList<>();
        List<Integer> eventIndices = new ArrayList<>();
        int compared = 0;
        for (Operation send : lastRead.get().sends()) {
            Event.LogEntry entry = firstEntryByContent.get(Content.of(send));
            if (entry == null || ambiguous.contains(Content.of(send))) {
                continue;
            }
            StoredSend stored = new StoredSend(send, entry.offset());
            ProducerPartition producerPartition = new ProducerPartition(send.client(), entry.partition());
            StoredSend before = lastSendByProducer.put(producerPartition, stored);
            boolean isNotCounted = !send.isOk() || acknowledged.add(producerPartition);
            compared += isNotCounted ? 0 : 1;
            if (before != null && before.offset() > stored.offset()) {
                swapped.add(Texts.of(
                        "{0} at {1}, then {2} at {3}",
                        before.send().request(), before.offset(), send.request(), stored.offset()));
                eventIndices.addAll(List.of(before.send().invoked(), send.invoked()));
            }
        }
        if (!swapped.isEmpty()) {
            eventIndices.add(lastRead.get().index());
            return new Judgement.Broken(
                    "the order in which each producer sent",
                    Texts.of("sent in this order: {0}", MinimumEvidence.summarize(swapped)),
                    eventIndices);
        }
        int comparedTotal = compared;
        return minimum(least)
                .cannotTellIfBelow(comparedTotal)
                .orElseGet(() -> new Judgement.Holds(Texts.of(
                        "{0} records lie in {1} behind those that were sent before them", comparedTotal, topic)));
    }

    private static Set<Content> ambiguous(List<Operation> sends) {
        Set<Content> once = new HashSet<>();
        Set<Content> twice = new HashSet<>();
        sends.stream().map(Content::of).filter(content -> !once.add(content)).forEach(twice::add);
        return twice;
    }
}
