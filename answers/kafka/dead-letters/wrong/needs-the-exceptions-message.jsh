// caught by: invalid-records-are-parked
// It puts the exception's message into a header, and throws if there is none.
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
}

ProducerRecord<String, String> letterFor(String deadLetters, ConsumerRecord<String, String> original, Exception reason) {
    var letter = new ProducerRecord<String, String>(deadLetters, original.key(), original.value());
    letter.headers().add("origin-topic", utf8(original.topic()));
    letter.headers().add("origin-partition", utf8(String.valueOf(original.partition())));
    letter.headers().add("origin-offset", utf8(String.valueOf(original.offset())));
    String message = reason.getMessage();
    letter.headers().add("error", utf8(message.substring(0, Math.min(message.length(), 100))));
    return letter;
}

void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler)
        throws Exception {
    try (var writer = producer(); var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            for (var each : batch) {
                while (true) {
                    try {
                        handler.accept(each.value());
                        break;
                    } catch (IllegalArgumentException permanent) {
                        writer.send(letterFor(deadLetters, each, permanent)).get();
                        break;
                    } catch (UncheckedIOException temporary) {
                        Thread.sleep(100);
                    }
                }
            }
            if (!batch.isEmpty()) reader.commitSync();
        }
    }
}
