producer(Map.of("acks", "1")).send(new ProducerRecord<>(given("trades"), "new")).get()
/resume kafka2
/await
/start kafka3
/await
