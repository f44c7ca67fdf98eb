package quorumbook.labs.observe;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import quorumbook.labs.await.Eventually;

/**
 * Waits until brokers have caught up with the KRaft metadata log, which holds topics, partitions and settings (KIP-500). Each broker
 * replays that log on its own, so shortly after a change a client may still get the old state. A broker reports its offset in the log as
 * the epoch of its finalized features (KIP-584).
 */
public final class MetadataLog {
    private static final int QUESTION_MS = 1_000;

    private MetadataLog() {}

    /** Waits until every registered broker has all metadata that was committed before the call. Returns false after a timeout. */
    public static boolean isKnownToAll(Admin admin, Duration patience) throws InterruptedException {
        return isKnown(admin, patience, () -> registered(admin));
    }

    /** Like {@link #isKnownToAll}, for the brokers with these ids, even if the controller has fenced one of them. */
    public static boolean isKnownTo(Collection<Integer> brokers, Admin admin, Duration patience)
            throws InterruptedException {
        return isKnown(admin, patience, () -> brokers);
    }

    private static boolean isKnown(Admin admin, Duration patience, Callable<Collection<Integer>> brokers)
            throws InterruptedException {
        Eventually.Sight<Long> decided = Eventually.look(patience, () -> decided(admin), any -> true);
        return decided.satisfied()
                && Eventually.holds(patience, () -> slowest(admin, brokers.call()) >= decided.value());
    }

    private static List<Integer> registered(Admin admin) throws ExecutionException, InterruptedException {
        DescribeClusterOptions soon = new DescribeClusterOptions().timeoutMs(QUESTION_MS);
        return admin.describeCluster(soon).nodes().get().stream().map(Node::id).toList();
    }

    /** The offset of the last record that a majority of controllers has. */
    private static long decided(Admin admin) throws ExecutionException, InterruptedException {
        DescribeMetadataQuorumOptions soon = new DescribeMetadataQuorumOptions().timeoutMs(QUESTION_MS);
        return admin.describeMetadataQuorum(soon).quorumInfo().get().highWatermark() - 1;
    }

    /** The offset up to which all of these brokers have replayed the log. */
    private static long slowest(Admin admin, Collection<Integer> brokers)
            throws ExecutionException, InterruptedException {
        List<KafkaFuture<FeatureMetadata>> asked = brokers.stream()
                .map(broker -> new DescribeFeaturesOptions().nodeId(broker).timeoutMs(QUESTION_MS))
                .map(features -> admin.describeFeatures(features).featureMetadata())
                .toList();
        long slowest = Long.MAX_VALUE;
        for (KafkaFuture<FeatureMetadata> answer : asked) {
            slowest = Math.min(slowest, answer.get().finalizedFeaturesEpoch().orElse(0L));
        }
        return slowest;
    }
}
