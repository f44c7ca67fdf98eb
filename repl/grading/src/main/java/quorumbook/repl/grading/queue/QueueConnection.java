package quorumbook.repl.grading.queue;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the Kafka clients for one cluster. */
public final class QueueConnection {
    /** How long an admin request may take before the cluster counts as unreachable. */
    public static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final String bootstrap;
    private final Map<String, String> settings;

    /** @param settings the connection settings of a {@link CommandConfig} */
    public QueueConnection(String bootstrap, Map<String, String> settings) {
        this.bootstrap = bootstrap;
        this.settings = Map.copyOf(settings);
    }

    public String bootstrap() {
        return bootstrap;
    }

    /**
     * The message for a queue that does not answer. If no security protocol is set, the message mentions TLS, because a client without TLS
     * gets no specific error from a broker with TLS.
     */
    public String unreachableMessage() {
        return "The queue at " + bootstrap + " does not answer."
                + (settings.containsKey(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG)
                        ? ""
                        : " If it needs TLS or a password, as an embedded broker does, give --command-config FILE.");
    }

    /** @throws org.apache.kafka.common.KafkaException if the address or a setting is invalid */
    public Admin admin() {
        int millis = (int) TIMEOUT.toMillis();
        return Admin.create(settingsWith(Map.of(
                CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG,
                millis,
                CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
                millis)));
    }

    public Producer<String, byte[]> producer() {
        return new KafkaProducer<>(
                settingsWith(Map.of(
                        ProducerConfig.ACKS_CONFIG,
                        "all",
                        ProducerConfig.LINGER_MS_CONFIG,
                        0,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG,
                        TIMEOUT.toMillis())),
                new StringSerializer(),
                new ByteArraySerializer());
    }

    /** A consumer without a group, which reads from the beginning. */
    public Consumer<String, byte[]> resultConsumer() {
        return new KafkaConsumer<>(
                settingsWith(Map.of(
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest",
                        ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                        false,
                        ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                        (int) TIMEOUT.toMillis())),
                new StringDeserializer(),
                new ByteArrayDeserializer());
    }

    /** A share consumer that holds one job at a time, and does not prefetch. */
    public ShareConsumer<String, byte[]> jobConsumer() {
        return new KafkaShareConsumer<>(
                settingsWith(Map.of(
                        ConsumerConfig.GROUP_ID_CONFIG,
                        RunTopics.GROUP,
                        ConsumerConfig.SHARE_ACKNOWLEDGEMENT_MODE_CONFIG,
                        "explicit",
                        ConsumerConfig.SHARE_ACQUIRE_MODE_CONFIG,
                        "record_limit",
                        ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                        1,
                        ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                        false)),
                new StringDeserializer(),
                new ByteArrayDeserializer());
    }

    private Map<String, Object> settingsWith(Map<String, Object> clientSettings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        all.put(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        all.putAll(clientSettings);
        return all;
    }
}
