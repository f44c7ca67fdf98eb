package quorumbook.agent;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The learner's {@code admin}, and producers and consumers of text that know the lab's brokers. */
public final class GivenKafka {
    private static final List<AutoCloseable> OPEN = new CopyOnWriteArrayList<>();

    private static volatile Map<String, Integer> most = Map.of();

    private GivenKafka() {}

    /**
     * What producers are given from now on, of time or of memory, unless the program asks for less; they remember what they
     * tell it of its records.
     */
    public static void atMost(Map<String, Integer> settings) {
        most = Map.copyOf(settings);
    }

    /**
     * Of how many records whose values begin so the program was told what became of them, and how many were acknowledged:
     * {@code "300 214"}. Empty if it was told of none at all, as one that has producers of its own.
     */
    public static String fates(String stem) {
        return TellingProducer.fates(stem);
    }

    public static Admin admin() {
        return SnippetLoader.share("admin", kept(Admin.create(configuration(Map.of()))));
    }

    /** A producer of text; {@code more} overrides or adds to its configuration. */
    public static KafkaProducer<String, String> producer(Map<String, ?> more) {
        Map<String, Object> all = new HashMap<>(more);
        most.forEach((setting, limit) -> all.merge(setting, limit, (said, other) -> less(said, limit)));
        Set<String> imposed = new HashSet<>(most.keySet());
        imposed.removeIf(setting -> Objects.equals(all.get(setting), more.get(setting)));
        try {
            return kept(KafkaSettings.imposing(imposed, () -> producerOfText(all)));
        } catch (KafkaException e) {
            // Some settings do not go together, such as a time-out and the pause that it contains: the program's count.
            return kept(producerOfText(more));
        }
    }

    /** What is no number is for the producer to refuse. */
    private static Object less(Object said, int limit) {
        return said.toString().matches("\\d{1,18}") && Long.parseLong(said.toString()) > limit ? limit : said;
    }

    private static KafkaProducer<String, String> producerOfText(Map<String, ?> more) {
        // In a transaction all records share one fate, and no callback tells it.
        if (!most.isEmpty() && !more.containsKey("transactional.id")) {
            return new TellingProducer(configuration(more));
        }
        return WorkerLogs.areKept()
                ? new TracedProducer<>(configuration(more), new StringSerializer(), new StringSerializer())
                : new KafkaProducer<>(configuration(more), new StringSerializer(), new StringSerializer());
    }

    /** A consumer of text in that group, from the earliest offset if the group has none yet. */
    public static KafkaConsumer<String, String> consumer(String group, Map<String, ?> more) {
        Map<String, Object> configuration = new HashMap<>();
        configuration.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        configuration.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        configuration.putAll(more);
        Map<String, Object> all = configuration(configuration);
        KafkaConsumer<String, String> consumer = KafkaSettings.imposing(
                more.containsKey(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG)
                        ? Set.of()
                        : Set.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG),
                () -> WorkerLogs.areKept()
                        ? new TracedConsumer<>(all, new StringDeserializer(), new StringDeserializer())
                        : new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer()));
        ProgramResources.track(consumer);
        return consumer;
    }

    private static Map<String, Object> configuration(Map<String, ?> more) {
        Map<String, Object> configuration = new HashMap<>();
        configuration.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, Given.bootstrapServers());
        configuration.putAll(more);
        return configuration;
    }

    private static <T extends AutoCloseable> T kept(T client) {
        Optional<Instance> instance = Instance.ofCaller();
        if (instance.isPresent()) {
            instance.get().onStop(() -> close(client));
            return client;
        }
        OPEN.add(client);
        // The predefined admin belongs to the prompt.
        if (!(client instanceof Admin)) {
            ProgramResources.track(client);
        }
        Given.opened(Optional.empty(), Optional.of(new Given.Connection() {
            @Override
            public void close() {
                OPEN.forEach(GivenKafka::close);
                OPEN.clear();
            }

            @Override
            public long session() {
                return 0;
            }
        }));
        return client;
    }

    private static void close(AutoCloseable client) {
        if (client instanceof Admin admin) {
            admin.close(Duration.ZERO);
        } else if (client instanceof KafkaProducer<?, ?> producer) {
            producer.close(Duration.ZERO);
        }
    }
}
