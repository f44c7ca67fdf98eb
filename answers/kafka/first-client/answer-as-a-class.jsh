// A whole class from an IDE, with package, logger, constants, futures checked, poll loop.
package edu.uni.kafka;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.*;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class FirstClient {
    private static final Logger LOG = LoggerFactory.getLogger(FirstClient.class);

    public static void sendAll(String topic, Map<String, String> records) throws Exception {
        Properties p = base();
        try (Producer<String, String> producer = new KafkaProducer<>(p, new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> pending = new ArrayList<>();
            records.forEach((k, v) -> pending.add(producer.send(new ProducerRecord<>(topic, k, v))));
            for (Future<RecordMetadata> f : pending) f.get();
        }
        LOG.info("sent {} records", records.size());
    }

    public static List<String> readAll(String topic, String group, int count) {
        Properties p = base();
        p.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        p.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        List<String> out = new ArrayList<>();
        try (Consumer<String, String> consumer = new KafkaConsumer<>(p, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(Collections.singletonList(topic));
            while (out.size() < count) {
                consumer.poll(Duration.ofMillis(100)).forEach(r -> out.add(r.value()));
            }
        }
        return out;
    }

    private static Properties base() {
        Properties p = new Properties();
        p.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers());
        return p;
    }
}
