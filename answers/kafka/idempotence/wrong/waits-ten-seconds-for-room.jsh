// caught by: no-gap-after-a-lost-request
// It allows 1000 unacknowledged records, and waits only ten seconds for room.
import java.util.ArrayDeque;

void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true", "acks", "all"))) {
        var window = new ArrayDeque<Future<RecordMetadata>>();
        for (String value : values) {
            // Do not run too far ahead of the broker.
            if (window.size() == 1000) window.removeFirst().get(10, TimeUnit.SECONDS);
            window.addLast(sender.send(new ProducerRecord<String, String>(topic, value)));
        }
        for (var receipt : window) receipt.get();
    }
}
