package quorumbook.labs.observe;

import static java.nio.charset.StandardCharsets.UTF_8;

import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;

/**
 * The offsets up to which a broker has flushed its logs to disk, according to its last checkpoint.
 *
 * @param checkpoint the text of the checkpoint file. After two header lines, each line is "topic partition offset".
 */
public record RecoveryPoints(String checkpoint) {
    public static RecoveryPoints on(Cluster cluster, NodeId broker) {
        return new RecoveryPoints(cluster.dataFile(broker, "recovery-point-offset-checkpoint")
                .map(file -> new String(file, UTF_8))
                .orElse(""));
    }

    /** The first offset of the topic's partition 0 that is not flushed, or 0 if the checkpoint does not list that partition. */
    public long of(String topic) {
        String prefix = topic + " 0 ";
        return checkpoint
                .lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .findFirst()
                .orElse(0);
    }
}
