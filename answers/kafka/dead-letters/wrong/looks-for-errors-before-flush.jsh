// caught by: no-record-is-lost
// Looks for a failed dead letter before flush, so a refusal that comes later is committed.
import java.util.concurrent.atomic.AtomicReference;
import java.io.UncheckedIOException;

ProducerRecord<String, String> letter(String deadLetters, ConsumerRecord<String, String> source) {
    var copy = new ProducerRecord<String, String>(deadLetters, source.key(), source.value());
    copy.headers().add("origin-topic", source.topic().getBytes(StandardCharsets.UTF_8));
    copy.headers().add("origin-partition", Integer.toString(source.partition()).getBytes(StandardCharsets.UTF_8));
    copy.headers().add("origin-offset", Long.toString(source.offset()).getBytes(StandardCharsets.UTF_8));
    return copy;
}

void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler) throws Exception {
    AtomicReference<Exception> failure = new AtomicReference<>();
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false")); var writer = producer()) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            if (batch.isEmpty()) continue;
            for (var each : batch) {
                while (true) {
                    try {
                        handler.accept(each.value());
                        break;
                    } catch (IllegalArgumentException e) {
                        writer.send(letter(deadLetters, each), (stored, error) -> {
                            if (error != null) failure.set(error);
                        });
                        break;
                    } catch (UncheckedIOException e) {
                        Thread.sleep(200);
                    }
                }
            }
            if (failure.get() != null) throw failure.get();
            writer.flush();
            reader.commitSync();
        }
    }
}
