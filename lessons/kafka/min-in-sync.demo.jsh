/pause kafka3
writer.send(new ProducerRecord<>(given("orders"), "third")).get()
writer.send(new ProducerRecord<>(given("orders"), "fourth")).get()
/pause kafka2
writer.send(new ProducerRecord<>(given("orders"), "fifth")).get()
/resume kafka2 kafka3
/await
