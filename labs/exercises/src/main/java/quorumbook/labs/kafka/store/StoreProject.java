package quorumbook.labs.kafka.store;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Project;
import quorumbook.labs.kit.RunningSystem;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;
import quorumbook.labs.probe.PartitionProbe;

/** The topics, method signatures and {@code /system} actions that the four stages of the key-value store exercise share. */
final class StoreProject {
    static final int INSTANCES = 3;

    /** How many cases run at once. Each instance of the store has several Kafka clients, and the sandbox limits connections. */
    static final int PARALLELISM = 4;

    static final String METHODS =
            "start(log, snapshots), put(id, key, value), get(key), compareAndSet(id, key, expected, value)";

    private static final Project PROJECT = Project.of(
                    "kafka/store", "replicate", "linearizable", "retries", "snapshots")
            .promise("replicate", "a write goes through the log", "Your store did not write to the log.")
            .promise("replicate", "get(…)", "A write did not reach every instance of your store.")
            .promise(
                    "replicate",
                    "an instance that shows a write shows the earlier ones too",
                    "An instance of your store applied writes out of order.")
            .promise(
                    "replicate",
                    "exactly one compareAndSet from 0 succeeds",
                    "Two competing calls of compareAndSet got the same result.")
            .promise(
                    "linearizable",
                    "the calls are linearizable",
                    "Your store returned results that are not linearizable.")
            .promise(
                    "retries",
                    "the repeated call changes nothing, so x stays {0}",
                    "Your store changed a value when a call was repeated.")
            .promise(
                    "retries",
                    "calls with the same id have the same result",
                    "Your store gave different results to two calls with the same id.")
            .promise(
                    "snapshots",
                    "snapshot() deletes the log up to and including this instance's write at offset {1}",
                    "snapshot() did not delete enough of the log.")
            .copies((system, name) -> Call.of("start", system.given("topic"), system.given("snapshots")))
            .action(
                    "put INSTANCE KEY VALUE",
                    "write a value",
                    (system, arguments) -> write(
                            system,
                            arguments,
                            StoreCall.put(newId(), keyOrValueArgument(arguments, 1), keyOrValueArgument(arguments, 2))))
            .action(
                    "get INSTANCE KEY",
                    "read a value",
                    (system, arguments) -> system.call(
                            arguments.get(0),
                            StoreCall.get(keyOrValueArgument(arguments, 1)).toCall()))
            .action(
                    "cas INSTANCE KEY OLD NEW",
                    "call compareAndSet",
                    (system, arguments) -> write(
                            system,
                            arguments,
                            StoreCall.compareAndSet(
                                    newId(),
                                    keyOrValueArgument(arguments, 1),
                                    keyOrValueArgument(arguments, 2),
                                    keyOrValueArgument(arguments, 3))))
            .action(
                    "repeat INSTANCE",
                    "repeat the last write with the same id",
                    (system, arguments) -> write(
                            system,
                            arguments,
                            system.resource(Client.class, Client::new).lastWrite()))
            .action(
                    "snapshot INSTANCE",
                    "take a snapshot",
                    (system, arguments) -> system.call(arguments.get(0), StoreCall.SNAPSHOT.toCall()));

    private StoreProject() {}

    private static final class Client implements AutoCloseable {
        private Optional<StoreCall> lastWrite = Optional.empty();

        StoreCall lastWrite() {
            return lastWrite.orElseThrow(() ->
                    new IllegalArgumentException(Message.of("There is no write to repeat. Use /system put first.")));
        }

        @Override
        public void close() {
            lastWrite = Optional.empty();
        }
    }

    static Exercise.Builder stage(Exercise.Builder builder) {
        return builder.stageOf(PROJECT)
                .onFailure(
                        "{0} on {1} returns {2}",
                        "Your store returned a result that does not follow from the earlier writes.")
                .onFailure("{1} returns", "A call to your store did not return in time.")
                .given(draw -> draw.word("topic", "store-").word("snapshots", "snapshots-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> createTopics(
                        bench, bench.given().value("topic"), bench.given().value("snapshots")));
    }

    static List<NodeSpec> brokers(Bench bench) {
        return bench.cluster().spec().nodes().stream()
                .filter(node -> node.id().kind() == NodeId.Kind.KAFKA)
                .toList();
    }

    /** Each topic has one partition with a replica on every broker, and a write needs a majority of the replicas. */
    static void createTopics(Bench bench, String... topics) throws Exception {
        List<Integer> replicas = brokers(bench).stream().map(NodeSpec::serverId).toList();
        Map<String, String> settings = Map.of(
                "min.insync.replicas",
                Integer.toString(replicas.size() / 2 + 1),
                "message.timestamp.type",
                "LogAppendTime");
        for (String topic : topics) {
            Topics.createOn(bench, topic, Map.of(0, replicas), settings);
        }
        for (String topic : topics) {
            new PartitionProbe(bench, topic).awaitFullyReplicated();
        }
    }

    private static String write(RunningSystem system, List<String> arguments, StoreCall call) throws Exception {
        system.resource(Client.class, Client::new).lastWrite = Optional.of(call);
        return system.call(arguments.get(0), call.toCall());
    }

    private static String newId() {
        return "r" + UUID.randomUUID().toString().substring(0, 8);
    }

    /**
     * Returns the argument if it has none of the separators that the lessons rule out. A record that the program
     * cannot parse would stay in its log.
     */
    private static String keyOrValueArgument(List<String> arguments, int index) {
        RunningSystem.require(
                arguments.get(index).matches("[^,;]+"),
                "{0} is not a valid key or value. Use no comma and no semicolon.",
                arguments.get(index));
        return arguments.get(index);
    }
}
