package quorumbook.repl.engine.tools.kafka;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of Kafka's command-line tools.
 *
 * @param name as its script is called
 * @param mainClass what the script runs
 * @param address the option that takes the brokers' addresses; empty if it works on files
 */
record KafkaTool(String name, String mainClass, String address) {
    private static final String BROKERS = "--bootstrap-server";
    private static final String TOOLS = "org.apache.kafka.tools.";

    /** All that are offered, sorted by name. The main classes are those of Kafka's scripts. */
    static final List<KafkaTool> ALL = List.of(
            new KafkaTool("kafka-acls", TOOLS + "AclCommand", BROKERS),
            new KafkaTool("kafka-broker-api-versions", TOOLS + "BrokerApiVersionsCommand", BROKERS),
            new KafkaTool("kafka-client-metrics", TOOLS + "ClientMetricsCommand", BROKERS),
            new KafkaTool("kafka-cluster", TOOLS + "ClusterTool", BROKERS),
            new KafkaTool("kafka-configs", TOOLS + "ConfigCommand", BROKERS),
            new KafkaTool("kafka-console-consumer", TOOLS + "consumer.ConsoleConsumer", BROKERS),
            new KafkaTool("kafka-console-producer", TOOLS + "ConsoleProducer", BROKERS),
            new KafkaTool("kafka-console-share-consumer", TOOLS + "consumer.ConsoleShareConsumer", BROKERS),
            new KafkaTool("kafka-consumer-groups", TOOLS + "consumer.group.ConsumerGroupCommand", BROKERS),
            new KafkaTool("kafka-consumer-perf-test", TOOLS + "ConsumerPerformance", BROKERS),
            new KafkaTool("kafka-delete-records", TOOLS + "DeleteRecordsCommand", BROKERS),
            new KafkaTool("kafka-dump-log", TOOLS + "DumpLogSegments", ""),
            new KafkaTool("kafka-features", TOOLS + "FeatureCommand", BROKERS),
            new KafkaTool("kafka-get-offsets", TOOLS + "GetOffsetShell", BROKERS),
            new KafkaTool("kafka-groups", TOOLS + "GroupsCommand", BROKERS),
            new KafkaTool("kafka-leader-election", TOOLS + "LeaderElectionCommand", BROKERS),
            new KafkaTool("kafka-log-dirs", TOOLS + "LogDirsCommand", BROKERS),
            new KafkaTool("kafka-metadata-quorum", TOOLS + "MetadataQuorumCommand", BROKERS),
            new KafkaTool("kafka-producer-perf-test", TOOLS + "ProducerPerformance", BROKERS),
            new KafkaTool("kafka-reassign-partitions", TOOLS + "reassign.ReassignPartitionsCommand", BROKERS),
            new KafkaTool("kafka-replica-verification", TOOLS + "ReplicaVerificationTool", "--broker-list"),
            new KafkaTool("kafka-share-groups", TOOLS + "consumer.group.ShareGroupCommand", BROKERS),
            new KafkaTool("kafka-streams-groups", TOOLS + "streams.StreamsGroupCommand", BROKERS),
            new KafkaTool("kafka-topics", TOOLS + "TopicCommand", BROKERS),
            new KafkaTool("kafka-transactions", TOOLS + "TransactionsCommand", BROKERS),
            new KafkaTool("kafka-verifiable-consumer", TOOLS + "VerifiableConsumer", BROKERS),
            new KafkaTool("kafka-verifiable-producer", TOOLS + "VerifiableProducer", BROKERS));

    static List<String> names() {
        return ALL.stream().map(KafkaTool::name).toList();
    }

    static String plainName(String name) {
        return name.replaceFirst("^.*[/\\\\]", "").replaceFirst("\\.(sh|bat)$", "");
    }

    /** By its name, also as it is called in the folder of the download: {@code bin/kafka-topics.sh}. */
    static Optional<KafkaTool> named(String name) {
        String plain = plainName(name);
        return ALL.stream().filter(tool -> tool.name.equals(plain)).findFirst();
    }

    /**
     * Whether nothing of it runs on once it has returned by itself; that is known of the two that most exercises want. The
     * producer is closed by its shutdown hook, which is run then.
     */
    boolean closesItsClient() {
        return name.equals("kafka-topics") || name.equals("kafka-console-producer");
    }

    /** Whether it only reads, and goes on until it is stopped. */
    boolean isConsumer() {
        return name.endsWith("-consumer");
    }

    boolean printsTracesOnStandardOutput() {
        return name.equals("kafka-reassign-partitions") || name.equals("kafka-acls");
    }

    /** Whether the tool asks brokers, and the arguments do not say which. */
    boolean lacksAddress(List<String> arguments) {
        boolean addressedAlready = arguments.stream()
                .anyMatch(argument -> argument.matches("(?:--?boot|-[bC](?![a-z]+-)|bootstrap\\.servers=).*")
                        || argument.replaceFirst("=.*", "").equals(address));
        boolean asksForHelp = arguments.contains("--help") || arguments.contains("--version");
        return !address.isEmpty() && !addressedAlready && !asksForHelp;
    }

    /** The arguments, with the brokers' addresses where the tool wants them and none are given. */
    List<String> addressed(List<String> arguments, String brokers) {
        if (brokers.isEmpty() || !lacksAddress(arguments)) {
            return arguments;
        }
        List<String> all = new ArrayList<>(arguments);
        if (takesSubcommand()) {
            // kafka-cluster takes the option after the word that says what to do, the others before or after.
            int at = mainClass.endsWith("ClusterTool") ? 1 : 0;
            all.addAll(Math.min(at, all.size()), Arrays.asList(address, brokers));
        } else {
            // In front: behind an option that lacks its value they would be taken for that.
            all.addAll(0, Arrays.asList(address, brokers));
        }
        return all;
    }

    /** The arguments for where nobody presses Ctrl-C: who would read for ever ends when no more has come for 5 s. */
    List<String> endingByItself(List<String> arguments) {
        boolean readsForEver = List.of("kafka-console-consumer", "kafka-console-share-consumer")
                        .contains(name)
                && arguments.stream().noneMatch(each -> each.startsWith("--timeout-ms"));
        if (!readsForEver) {
            return arguments;
        }
        // One that counts its records usually gets them, and waits longer. On a blocked partition it never does.
        boolean counts = arguments.stream().anyMatch(each -> each.startsWith("--max-messages"));
        return Stream.concat(Stream.of("--timeout-ms", counts ? "15000" : "5000"), arguments.stream())
                .toList();
    }

    /** Those tools take options of their own before a word that says what to do. */
    private boolean takesSubcommand() {
        return List.of("ClusterTool", "FeatureCommand", "MetadataQuorumCommand", "TransactionsCommand").stream()
                .anyMatch(mainClass::endsWith);
    }
}
