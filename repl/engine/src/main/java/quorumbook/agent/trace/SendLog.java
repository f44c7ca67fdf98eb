package quorumbook.agent.trace;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;
import quorumbook.agent.worker.ClientTrace;

/**
 * Writes each send of each producer in this JVM to a file, from which {@code /audit} reads it. Every line is written at once, because a job
 * may be killed at any time. The fields of a line are separated by tabs:
 *
 * <pre>
 * sent NUMBER MILLIS TOPIC MODE FINGERPRINT TEXT
 * acknowledged NUMBER MILLIS PARTITION:OFFSET
 * failed NUMBER MILLIS EXCEPTION
 * full
 * </pre>
 */
public final class SendLog implements ProducerInterceptor<Object, Object> {
    /** The system property with the folder for the files. Only the playground's JVMs have it. */
    public static final String FOLDER = "quorumbook.agent.sends";

    public static final int MAX_SENDS = 200_000;

    private static final Pattern KNOWN_SERIALIZER = Pattern.compile(
            "org\\.apache\\.kafka\\.common\\.serialization\\.(String|ByteArray|Long|Integer)Serializer$");
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");
    private static final AtomicInteger COUNT = new AtomicInteger();
    private static Optional<OutputStream> file = Optional.empty();

    /** Kafka reports an outcome with the record's headers, and with nothing else that identifies the record. */
    private final Map<Headers, Integer> pending = Collections.synchronizedMap(new IdentityHashMap<>());

    /** One thread may send with several producers, and each has its own interceptor. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<Headers> latestOfThread = new ThreadLocal<>();

    private Map<String, ?> settings = Map.of();
    private Mode mode = Mode.ACKNOWLEDGED;

    public enum Mode {
        ACKNOWLEDGED,
        /** With {@code acks=0}, a send counts as successful when it has left the producer. */
        UNACKNOWLEDGED,
        TRANSACTIONAL
    }

    /** Called by Kafka through reflection. */
    public SendLog() {}

    /** Makes this class the default of {@code interceptor.classes}, which also reaches the producers of libraries and tools. */
    public static void install() {
        try {
            Field field = ProducerConfig.class.getDeclaredField("CONFIG");
            field.setAccessible(true);
            ConfigDef definition = (ConfigDef) field.get(null);
            ConfigDef.ConfigKey key =
                    Objects.requireNonNull(definition.configKeys().remove(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG));
            definition.define(
                    key.name, key.type, SendLog.class.getName(), key.validator, key.importance, key.documentation);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Kafka's ProducerConfig has changed", e);
        }
    }

    /** Identifies a record by its serialized key and value. */
    public static String fingerprint(byte @Nullable [] key, byte @Nullable [] value) {
        return Stream.of(key, value)
                .map(bytes -> bytes == null
                        ? ""
                        : UUID.nameUUIDFromBytes(bytes).toString().substring(19))
                .collect(Collectors.joining("/"));
    }

    @Override
    public void configure(Map<String, ?> producerSettings) {
        settings = producerSettings;
        if (settings.get(ProducerConfig.TRANSACTIONAL_ID_CONFIG) != null) {
            mode = Mode.TRANSACTIONAL;
        } else if (String.valueOf(settings.get(ProducerConfig.ACKS_CONFIG))
                .strip()
                .equals("0")) {
            mode = Mode.UNACKNOWLEDGED;
        }
    }

    @Override
    public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> sent) {
        int number = COUNT.updateAndGet(count -> Math.min(count + 1, MAX_SENDS + 2));
        latestOfThread.remove();
        if (number > MAX_SENDS) {
            if (number == MAX_SENDS + 1) {
                write("full");
            }
            return sent;
        }
        // The copy has its own headers, even if the program sends one record object twice.
        ProducerRecord<Object, Object> copy = new ProducerRecord<>(
                sent.topic(), sent.partition(), sent.timestamp(), sent.key(), sent.value(), sent.headers());
        pending.put(copy.headers(), number);
        latestOfThread.set(copy.headers());
        write(
                "sent",
                number,
                System.currentTimeMillis(),
                sent.topic(),
                mode,
                fingerprint(sent),
                ClientTrace.text(sent.value()));
        return copy;
    }

    /** Empty if a serializer does not give the text's or array's usual bytes. It is not called here, because it may have side effects. */
    private String fingerprint(ProducerRecord<Object, Object> sent) {
        boolean isKnown = hasKnownBytes(sent.key(), ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG)
                && hasKnownBytes(sent.value(), ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG);
        return isKnown ? fingerprint(bytes(sent.key()), bytes(sent.value())) : "";
    }

    private boolean hasKnownBytes(@Nullable Object data, String serializer) {
        return data == null
                || KNOWN_SERIALIZER
                        .matcher(String.valueOf(settings.get(serializer)))
                        .find();
    }

    private static byte @Nullable [] bytes(@Nullable Object data) {
        if (data instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }
        if (data instanceof Long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }
        if (data instanceof Integer number) {
            return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        }
        return data instanceof byte[] array ? array : null;
    }

    @Override
    public void onAcknowledgement(@Nullable RecordMetadata metadata, @Nullable Exception failure, Headers headers) {
        // If send itself fails, Kafka calls this on the sender's thread, with a copy of the headers.
        Integer number = pending.remove(pending.containsKey(headers) ? headers : latestOfThread.get());
        if (number == null) {
            return;
        }
        if (failure != null) {
            write(
                    "failed",
                    number,
                    System.currentTimeMillis(),
                    failure.getClass().getSimpleName());
        } else if (metadata != null) {
            write("acknowledged", number, System.currentTimeMillis(), metadata.partition() + ":" + metadata.offset());
        }
    }

    private static synchronized void write(Object... fields) {
        String line = Stream.of(fields)
                .map(field -> CONTROL_CHARACTER.matcher(field.toString()).replaceAll(" "))
                .collect(Collectors.joining("\t", "", "\n"));
        try {
            if (file.isEmpty()) {
                // Not a channel, which an interrupt of the writing thread would close.
                file = Optional.of(new FileOutputStream(
                        File.createTempFile("sends", ".tsv", new File(System.getProperty(FOLDER)))));
            }
            file.get().write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {}
}
