package quorumbook.labs.kafka.consumergroups;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.serialization.StringDeserializer;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryTopic;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;

/** Gives the learner's consumer varied records, and varied numbers of partitions. */
final class OrdinaryScenarios {
    private OrdinaryScenarios() {}

    static void records(Case run) throws Exception {
        OrdinaryTopic topic = new OrdinaryTopic(run, run.data());
        WorkerGroup group = new WorkerGroup(run, topic.name());
        Worker last = topic.processWithCrashes(group, Call.of("consume", topic.name(), group.id(), "consumer"));
        List<Integer> all = IntStream.range(0, topic.partitions()).boxed().toList();
        run.charge(ConsumerGroups.TRACKED, () -> awaitOwns(group, last, all));
    }

    /** The default assignor serves static members first, so the exercise's own consumer takes the only partition. */
    static void lastPartitionIsLost(Case run) throws Exception {
        OrdinaryTopic topic = new OrdinaryTopic(run, run.data().without(Trait.BACKLOG), 1);
        WorkerGroup group = new WorkerGroup(run, topic.name());
        Worker member = group.member("member 1").start(Call.of("consume", topic.name(), group.id(), "classic"));
        run.charge(ConsumerGroups.PROCESSED, () -> topic.awaitProcessed(group));
        String assignor = ConsumeScenarios.assignor(run, group);
        if (!assignor.equals(RangeAssignor.RANGE_ASSIGNOR_NAME)) {
            return;
        }
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                run.cluster().bootstrapServers(),
                "group.id",
                group.id(),
                "group.instance.id",
                "lab",
                "enable.auto.commit",
                false);
        try (var other = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            run.step("another member joins, and gets the only partition", () -> other.subscribe(List.of(topic.name())));
            group.await("the state", "Stable", ConsumeScenarios.REBALANCE_TIMEOUT, () -> {
                other.poll(Duration.ofMillis(100));
                return other.assignment().isEmpty() ? "PreparingRebalance" : "Stable";
            });
            awaitOwns(group, member, List.of());
            run.charge(
                    ConsumerGroups.NO_REPEAT,
                    () -> group.awaitCommitted(topic.name(), topic.ends(), Worker.REACTION_TIMEOUT, () -> false));
        }
    }

    private static void awaitOwns(WorkerGroup group, Worker member, List<Integer> partitions)
            throws InterruptedException {
        group.await(
                "the last report(\"owns\", …) of each member",
                partitions.toString(),
                ConsumeScenarios.REPORT_TIMEOUT,
                () -> ConsumeScenarios.reportedPartitions(group, member));
    }
}
