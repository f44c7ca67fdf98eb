package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.PartitionSight;
import quorumbook.labs.observe.ReplicaSight;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;

class PartitionTableTest {
    private final Recording recording = new Recording();

    private void observe(int minimum, PartitionSight... partitions) {
        recording.observed(new Observation(
                Instant.EPOCH,
                IntStream.rangeClosed(1, 3)
                        .mapToObj(id ->
                                new ServerSight(NodeId.kafka(id), Condition.RUNNING, Role.BROKER, Optional.empty()))
                        .toList()));
        recording.partitionsRead(List.of(partitions), Instant.EPOCH);
        recording.minInSyncRead(Map.of("new-orders", minimum), Instant.EPOCH);
    }

    /** The first brokers have its replicas, and the first of those are in sync. */
    private static PartitionSight partition(int number, int replicas, int inSync) {
        return new PartitionSight(
                "new-orders",
                number,
                inSync > 0 ? OptionalInt.of(1) : OptionalInt.empty(),
                IntStream.rangeClosed(1, replicas)
                        .mapToObj(id -> new ReplicaSight(id, id <= inSync, OptionalLong.of(9), OptionalLong.of(9)))
                        .toList());
    }

    private PartitionTable table() {
        return PartitionTable.of(recording.current());
    }

    @ParameterizedTest
    @CsvSource({
        "3, 3, 2, 1 spare",
        "3, 2, 2, ▲ no spare",
        "3, 1, 2, ✕ 1 too few",
        "3, 0, 2, no leader",
        "2, 2, 3, ▲ no spare",
        "1, 1, 2, one replica"
    })
    void theMarginFollowsTheRuleOfALeader(int replicas, int inSync, int minimum, String words) {
        observe(minimum, partition(0, replicas, inSync));

        assertThat(table().rows().get(0).margin().words()).isEqualTo(words);
    }

    @Test
    void theSummaryNamesTheGreatestRiskAndEachCellHasWords() {
        observe(2, partition(0, 2, 1), partition(1, 3, 1), partition(2, 2, 2));

        assertThat(table().summary())
                .extracting(PartitionTable.Cell::text)
                .containsExactly(
                        "Replicas are out of sync in 2 of the 3 partitions.",
                        "2 partitions of new-orders cannot accept writes with acks=all.");
        assertThat(table().rows().get(0).replicas())
                .extracting(PartitionTable.Cell::text)
                .containsExactly("★ leader", "✕ not in ISR", "");
    }

    @Test
    void aDeadBrokerThatTheIsrStillListsIsNotReportedAsHealthy() {
        observe(2, partition(0, 3, 3));
        recording.stopped(NodeId.kafka(2), Instant.EPOCH);

        assertThat(table().summary())
                .extracting(PartitionTable.Cell::text)
                .containsExactly("kafka2 is not running, but is still listed as in sync.");
        assertThat(table().rows().get(0).replicas().get(1).text()).isEqualTo("in sync?");

        recording.stopped(NodeId.kafka(3), Instant.EPOCH);
        assertThat(table().summary().get(0).text()).startsWith("kafka2, kafka3 are not running");
    }
}
