package quorumbook.labs.kafka.throughput;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;

/**
 * The producer settings that a learner may choose. The producer runs in Quorumbook's own JVM, so only the listed keys and values may reach
 * it. Other producer settings can name classes to load, which would be unsafe.
 */
record Tuning(Map<String, String> settings) {
    static final Tuning DEFAULTS = new Tuning(Map.of());
    static final Tuning BATCHING = new Tuning(Map.of("batch.size", "524288", "linger.ms", "20"));
    static final Tuning IMMEDIATE = new Tuning(Map.of("linger.ms", "0"));

    /** Copies of Kafka's default values, because a check must not depend on the Kafka client. */
    static final Map<String, Object> BATCHING_DEFAULTS = Map.of("batch.size", 16_384, "linger.ms", 5L);

    private static final Map<String, Range> RANGES = Map.of(
            "batch.size", new Range(0, 1_000_000),
            "linger.ms", new Range(0, 200),
            "buffer.memory", new Range(1 << 20, 32 << 20),
            "max.in.flight.requests.per.connection", new Range(1, 5));

    private record Range(long least, long most) {
        boolean contains(String value) {
            return value.matches("\\d{1,9}") && Long.parseLong(value) >= least && Long.parseLong(value) <= most;
        }
    }

    /** @param mapText the settings as {@code Map.toString()} prints them */
    static Tuning parse(String mapText) {
        Map<String, String> settings = new TreeMap<>();
        for (String entry : mapText.replaceAll("^\\{|}$", "").split(", ", -1)) {
            String[] parts = entry.split("=", 2);
            if (!entry.isEmpty()) {
                settings.put(parts[0], parts.length == 2 ? parts[1] : "");
            }
        }
        return new Tuning(settings);
    }

    /** Lists the settings for a message, with the defaults of batch.size and linger.ms if they are not set. */
    String describe() {
        return Stream.concat(BATCHING_DEFAULTS.keySet().stream().sorted(), settings.keySet().stream())
                .distinct()
                .map(name -> settings.containsKey(name)
                        ? name + "=" + settings.get(name)
                        : Message.of("{0}={1} (default)", name, String.valueOf(BATCHING_DEFAULTS.get(name))))
                .collect(Texts.joining(", "));
    }

    /** The reason why the trial refuses these settings; empty if they are allowed. */
    Optional<String> rejectionReason() {
        return settings.entrySet().stream()
                .flatMap(each -> rejectionReason(each.getKey(), each.getValue()).stream())
                .findFirst();
    }

    private static Optional<String> rejectionReason(String key, String value) {
        Optional<String> rule = switch (key) {
            case "acks" ->
                reasonUnless(value.matches("all|-1"), "acks must stay all, or an acknowledged record can be lost");
            case "compression.type" ->
                reasonUnless(value.matches("none|gzip|snappy|lz4|zstd"), "use none, gzip, snappy, lz4 or zstd");
            default -> {
                Range range = RANGES.get(key);
                yield range == null
                        ? Optional.of("this is not one of the settings that the lesson lists")
                        : reasonUnless(
                                range.contains(value),
                                Message.of("use a whole number from {0} to {1}", range.least(), range.most()));
            }
        };
        return rule.map(why -> Message.of("{0}={1}: {2}", key, value, why));
    }

    private static Optional<String> reasonUnless(boolean allowed, String why) {
        return allowed ? Optional.empty() : Optional.of(why);
    }
}
