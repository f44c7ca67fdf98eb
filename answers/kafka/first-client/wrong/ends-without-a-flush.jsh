// caught by: send-waits-for-the-broker
// Returns while records are still in the producer's buffer.
// Published: https://github.com/PostHog/posthog/pull/32519
// the model answer

void sendAll(String topic, Map<String, String> records) throws Exception {
    var sender = producer();
    records.forEach((key, value) ->
            sender.send(new ProducerRecord<>(topic, key, value)));
}
