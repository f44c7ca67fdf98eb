package quorumbook.agent;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A producer of text; what all of them have told of records is kept, so that it can be compared with what a program makes of it. */
final class TellingProducer extends TracedProducer<String, String> {
    /** Whether a value was acknowledged, for those of which anything was told. */
    private static final Map<String, Boolean> FATES = new ConcurrentHashMap<>();

    TellingProducer(Map<String, Object> configuration) {
        super(configuration, new StringSerializer(), new StringSerializer());
    }

    /** As {@link GivenKafka#fates}. */
    static String fates(String stem) {
        long told =
                FATES.keySet().stream().filter(value -> value.startsWith(stem)).count();
        long acknowledged = FATES.entrySet().stream()
                .filter(fate -> fate.getKey().startsWith(stem) && fate.getValue())
                .count();
        return FATES.isEmpty() ? "" : told + " " + acknowledged;
    }

    /** The other {@code send} calls this one. */
    @Override
    public Future<RecordMetadata> send(ProducerRecord<String, String> sent, @Nullable Callback callback) {
        try {
            return super.send(sent, (metadata, failure) -> {
                // Before the program: it may take the last callback for the end.
                told(sent, failure == null);
                if (callback != null) {
                    callback.onCompletion(metadata, failure);
                }
            });
        } catch (RuntimeException e) {
            told(sent, false);
            throw e;
        }
    }

    private static void told(ProducerRecord<String, String> sent, boolean acknowledged) {
        FATES.merge(String.valueOf(sent.value()), acknowledged, Boolean::logicalOr);
    }
}
