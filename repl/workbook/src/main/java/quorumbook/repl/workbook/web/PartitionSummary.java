package quorumbook.repl.workbook.web;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.workbook.web.PartitionTable.Broker;
import quorumbook.repl.workbook.web.PartitionTable.Cell;

/** Summarizes how many of the Kafka partitions on the live page are in sync, and names the greatest risk. */
record PartitionSummary(Partitions partitions, Map<String, Integer> minInSync, List<Broker> brokers) {
    List<Cell> sentences() {
        return partitions.shown().isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(outdatedIsr().orElseGet(this::inSync)), risk().stream())
                        .toList();
    }

    /** A warning if a broker that is not running is still in an ISR. Until the controller notices, the metadata looks healthy. */
    private Optional<Cell> outdatedIsr() {
        List<String> stoppedBrokersInIsr = brokers.stream()
                .filter(Broker::isUnavailable)
                .filter(broker ->
                        partitions.shown().stream().anyMatch(each -> each.isr().contains(broker.id())))
                .map(Broker::name)
                .toList();
        if (stoppedBrokersInIsr.isEmpty()) {
            return Optional.empty();
        }
        String sentence = Texts.of(
                stoppedBrokersInIsr.size() == 1
                        ? "{0} is not running, but is still listed as in sync."
                        : "{0} are not running, but are still listed as in sync.",
                Texts.join(", ", stoppedBrokersInIsr));
        return Optional.of(new Cell(sentence, "waiting"));
    }

    private Cell inSync() {
        List<Partitions.Partition> all = partitions.shown();
        if (all.size() == 1) {
            Partitions.Partition only = all.get(0);
            return new Cell(
                    Texts.of(
                            "Replicas in sync: {0} of {1}.",
                            only.isr().size(), only.replicas().size()),
                    "");
        }
        long degraded = all.stream()
                .filter(each -> each.isr().size() < each.replicas().size())
                .count();
        String scope =
                Texts.of(partitions.hidden() > 0 ? "the first {0} partitions" : "the {0} partitions", all.size());
        return degraded == 0
                ? new Cell(Texts.of("All replicas of {0} are in sync.", scope), "")
                : new Cell(Texts.of("Replicas are out of sync in {0} of {1}.", degraded, scope), "waiting");
    }

    private Optional<Cell> risk() {
        IsrMargin worst = partitions.shown().stream()
                .map(each -> IsrMargin.of(each, minInSync))
                .min(Comparator.comparing(IsrMargin::level))
                .orElseThrow();
        List<Partitions.Partition> affected = partitions.shown().stream()
                .filter(each -> IsrMargin.of(each, minInSync).level() == worst.level())
                .toList();
        Optional<String> sentence = switch (worst.level()) {
            case NO_LEADER -> Optional.of(Texts.of("No broker leads {0}.", describe(affected)));
            case BELOW -> Optional.of(Texts.of("{0} cannot accept writes with acks=all.", describe(affected)));
            case AT_MINIMUM -> Optional.of(Texts.of("{0} cannot spare a broker.", describe(affected)));
            case UNREPLICATED, UNKNOWN, ABOVE -> Optional.empty();
        };
        return sentence.map(text -> new Cell(text, worst.style()));
    }

    private static String describe(List<Partitions.Partition> affectedPartitions) {
        Partitions.Partition first = affectedPartitions.get(0);
        if (affectedPartitions.size() == 1) {
            return first.name();
        }
        return affectedPartitions.stream().allMatch(each -> each.topic().equals(first.topic()))
                ? Texts.of("{0} partitions of {1}", affectedPartitions.size(), first.topic())
                : Texts.of("{0} partitions", affectedPartitions.size());
    }
}
