package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.Role;
import quorumbook.labs.text.Texts;

/**
 * A table with a row for each partition and a column for each broker. Each cell says in words what its colour means.
 *
 * @param summary sentences on the state of all rows
 */
public record PartitionTable(List<Cell> summary, List<Broker> brokers, List<Row> rows) {
    /** @param style CSS classes */
    public record Cell(String text, String style) {}

    /** @param isUnavailable whether the broker is down or paused, which the ISRs reflect only after a timeout */
    public record Broker(int id, boolean isUnavailable) {
        public String name() {
            return Partitions.broker(id);
        }
    }

    /**
     * @param replicas one cell for each broker
     * @param lag of the consumer group that is furthest behind; empty if no group has committed an offset
     */
    public record Row(String name, List<Cell> replicas, IsrMargin margin, String highWatermark, String lag) {}

    static PartitionTable of(ClusterState state) {
        Partitions partitions = state.partitions().map(Seen::value).orElse(Partitions.NONE);
        List<Broker> brokers = state.servers().value().stream()
                .map(ServerState::observation)
                .filter(observation -> observation.node().kind() == NodeId.Kind.KAFKA)
                .map(observation -> new Broker(
                        observation.node().number(),
                        observation.role() == Role.DOWN || observation.condition() == Condition.PAUSED))
                .toList();
        return new PartitionTable(
                new PartitionSummary(partitions, state.minInSync(), brokers).sentences(),
                brokers,
                partitions.shown().stream()
                        .map(each -> row(each, brokers, state))
                        .toList());
    }

    /** Whether there are several brokers. With one, leaders, epochs and the ISR are not informative, and are not taught yet. */
    public boolean hasReplication() {
        return brokers.size() > 1;
    }

    public boolean hasGroups() {
        return rows.stream().anyMatch(row -> !row.lag().isEmpty());
    }

    private static Row row(Partitions.Partition partition, List<Broker> brokers, ClusterState state) {
        OptionalLong end = partition.highWatermark();
        String lag = state.groups().map(Seen::value).orElse(List.of()).stream()
                .filter(group -> group.partition().equals(partition.name()))
                .map(GroupOffset::committed)
                .min(Long::compare)
                .map(committed -> end.isPresent() ? Long.toString(Math.max(0, end.getAsLong() - committed)) : "?")
                .orElse("");
        return new Row(
                partition.name(),
                brokers.stream().map(broker -> cell(partition, broker)).toList(),
                IsrMargin.of(partition, state.minInSync()),
                TopicsView.offset(end),
                lag);
    }

    private static Cell cell(Partitions.Partition partition, Broker broker) {
        Optional<Partitions.Replica> replica = partition.on(broker.id());
        if (replica.isEmpty()) {
            return new Cell("", "");
        }
        if (!replica.get().inSync()) {
            return new Cell(Texts.of("✕ not in ISR"), "lagging");
        }
        boolean leads = partition.leader().equals(OptionalInt.of(broker.id()));
        String text = leads ? Texts.of("★ leader") : Texts.of("in sync");
        if (broker.isUnavailable()) {
            return new Cell(Texts.of("{0}?", text), "waiting");
        }
        return new Cell(text, leads ? "leading" : "serving");
    }
}
