// Makes kafka2's log longer than kafka1's, so that only the epochs show where they differ.
/predict readable 5
/predict truncates-to 9
/kill kafka1
/resume kafka2
/await
try (var writer = producer(Map.of("acks", "1"))) {
    for (int n = 0; n < 6; n++) {
        writer.send(new ProducerRecord<>(given("trades"), "new " + n)).get();
    }
}
/start kafka1 kafka3
/await
