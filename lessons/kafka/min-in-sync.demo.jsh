// kafka3 is frozen and has stopped fetching, so the leader removes it from the ISR. From now on, acks=all means two brokers.
/pause kafka3
writer.send(new ProducerRecord<>(given("orders"), "third")).get()
writer.send(new ProducerRecord<>(given("orders"), "fourth")).get()
// kafka2 freezes too, and the ISR shrinks to the leader. The next record is acknowledged although only one broker has it.
/pause kafka2
writer.send(new ProducerRecord<>(given("orders"), "fifth")).get()
// Both followers resume and fetch what they have missed. Each returns to the ISR when it has caught up.
/resume kafka2 kafka3
/await
