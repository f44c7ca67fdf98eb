package quorumbook.labs.kafka.manyclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.real.Servers;

class TrafficIT {
    private static final TopicPartition PARTITION = new TopicPartition("events", 0);

    @Test
    void theRateCountsTheRecordsThatTheBrokerHasAppendedAndNoReads() throws Exception {
        try (Servers servers = Servers.of(KRaft.combined(1));
                Admin admin = Admin.create(
                        Map.of("bootstrap.servers", servers.cluster().bootstrapServers()));
                Connections clients = new Connections(servers.cluster().client(NodeId.kafka(1)), "app")) {
            Uuid id = admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1)))
                    .topicId(PARTITION.topic())
                    .get();
            Traffic traffic = new Traffic(PARTITION.topic(), id);
            assertThat(clients.growTo(20)).isEqualTo(20);
            // The new partition may refuse the first requests.
            assertThat(Eventually.holds(
                            Duration.ofSeconds(60),
                            () -> traffic.readAndWrite(clients, 20).served() == 20))
                    .isTrue();

            long firstOffset = endOffset(admin);
            long startNanos = System.nanoTime();
            long rate = traffic.readAndWrite(clients, 20).measurement().perSecond();
            double longestSeconds = (System.nanoTime() - startNanos) / 1e9;
            long appended = endOffset(admin) - firstOffset;

            // A run lasts at least 2 s, and at most as long as the call.
            assertThat(rate).isPositive().isBetween((long) (appended / longestSeconds), Math.round(appended / 2.0));
        }
    }

    private static long endOffset(Admin admin) throws Exception {
        return admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                .partitionResult(PARTITION)
                .get()
                .offset();
    }
}
