package quorumbook.labs.kafka.addabroker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;

/** Reads the results of a reassignment: replicas and leaders, moves in progress, and throttles. */
final class Placement {
    static final Note<Long> MOVING = Note.number("partitions being moved");
    static final Note<List<String>> THROTTLED = Note.words("throttled", ";");

    private Placement() {}

    static long movingPartitionCount(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listPartitionReassignments().reassignments().get().size();
    }

    /** The brokers, and the topic, that have a replication throttle. */
    static List<String> throttledResources(Admin admin, String topic) throws ExecutionException, InterruptedException {
        List<ConfigResource> resources = new ArrayList<>(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)));
        admin.describeCluster()
                .nodes()
                .get()
                .forEach(node -> resources.add(new ConfigResource(ConfigResource.Type.BROKER, node.idString())));
        return admin.describeConfigs(resources).all().get().entrySet().stream()
                .filter(each -> each.getValue().entries().stream().anyMatch(Placement::isThrottle))
                .map(each -> each.getKey().type() == ConfigResource.Type.TOPIC
                        ? topic
                        : "kafka" + each.getKey().name())
                .sorted()
                .toList();
    }

    private static boolean isThrottle(ConfigEntry entry) {
        return entry.name().contains(".replication.throttled.") && !entry.isDefault();
    }

    /** The number of replicas on each broker, in the order kafka1 to kafka4. */
    static List<Long> replicas(List<Event.PartitionSeen> partitions) {
        return count(partitions.stream()
                .flatMap(partition -> partition.replicas().stream())
                .map(Event.Replica::broker)
                .toList());
    }

    static List<Long> leaders(List<Event.PartitionSeen> partitions) {
        return count(partitions.stream()
                .flatMap(partition -> partition.leader().stream().boxed())
                .toList());
    }

    private static List<Long> count(List<Integer> brokers) {
        return IntStream.rangeClosed(1, AddABroker.BROKERS)
                .mapToObj(broker -> (long) Collections.frequency(brokers, broker))
                .toList();
    }
}
