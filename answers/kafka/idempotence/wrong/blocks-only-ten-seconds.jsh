// caught by: no-gap-after-a-lost-request
// With max.block.ms=10000, send fails if a long list fills the buffer during an outage.
import java.util.concurrent.atomic.AtomicReference;

void publish(String topic, List<String> values) throws Exception {
    if (values.isEmpty()) return;
    Map<String, String> settings = new HashMap<>();
    settings.put("enable.idempotence", "true");
    settings.put("acks", "all");
    settings.put("delivery.timeout.ms", "600000");
    settings.put("buffer.memory", "2097152");
    settings.put("max.block.ms", "10000"); // do not hang for a minute if the address is wrong
    AtomicReference<Exception> failure = new AtomicReference<>();
    try (var sender = producer(settings)) {
        for (String value : values) {
            if (failure.get() != null) break;
            sender.send(new ProducerRecord<String, String>(topic, value), (stored, error) -> {
                if (error != null) failure.compareAndSet(null, error);
            });
        }
        sender.flush();
    }
    if (failure.get() != null) throw failure.get();
}
