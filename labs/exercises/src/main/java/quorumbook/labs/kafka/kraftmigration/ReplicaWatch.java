package quorumbook.labs.kafka.kraftmigration;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.observe.BrokerMetadata;
import quorumbook.labs.workload.Background;

/** Samples the only partition of the orders topic in the background, and records each change of its {@link Status} in the history. */
final class ReplicaWatch {
    static final Note<Status> STATUS = Note.choice("partition", Status.class);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    enum Status {
        IN_SYNC,
        UNDER_REPLICATED,
        OFFLINE
    }

    private ReplicaWatch() {}

    static void start(Bench bench) {
        recordStatusIfChanged(bench);
        bench.runInBackground(Background.repeat("replicas", step -> {
            Eventually.pause(INTERVAL, "between two samples");
            recordStatusIfChanged(bench);
        }));
    }

    private static void recordStatusIfChanged(Bench bench) {
        Status now = currentStatus(bench);
        if (STATUS.in(bench.history()).filter(now::equals).isEmpty()) {
            bench.journal().note(at -> STATUS.event(at, now));
        }
    }

    /** Waits for a sample that begins after this call. Returns false if none is recorded before the timeout. */
    static boolean awaitSample(Bench bench, Duration timeout) throws InterruptedException {
        return bench.background(Background.class).awaitMore(2, timeout);
    }

    /** Whether both replicas are in sync now, and were also in sync in the last recorded sample. */
    static boolean isInSync(Bench bench) {
        return wasInSync(bench) && currentStatus(bench) == Status.IN_SYNC;
    }

    /** Whether both replicas were in sync in the last sample. */
    static boolean wasInSync(Bench bench) {
        return STATUS.in(bench.history()).filter(Status.IN_SYNC::equals).isPresent();
    }

    private static Status currentStatus(Bench bench) {
        List<BrokerMetadata.Partition> viewsWithLeader = KRaftMigration.BROKERS.stream()
                .filter(broker -> bench.cluster().conditions().get(broker) == Condition.RUNNING)
                .flatMap(broker -> partitionAsKnownTo(broker, bench))
                .filter(partition -> partition.leader().isPresent())
                .toList();
        if (viewsWithLeader.isEmpty()) {
            return Status.OFFLINE;
        }
        long inSync = viewsWithLeader.stream()
                .filter(each -> each.isr().containsAll(each.replicas()))
                .count();
        return inSync == KRaftMigration.BROKERS.size() ? Status.IN_SYNC : Status.UNDER_REPLICATED;
    }

    private static Stream<BrokerMetadata.Partition> partitionAsKnownTo(NodeId broker, Bench bench) {
        try {
            return BrokerMetadata.of(bench.cluster().client(broker), TIMEOUT)
                    .only(Orders.partition(bench))
                    .partitions()
                    .stream();
        } catch (IOException startingOrStopping) {
            return Stream.empty();
        }
    }
}
