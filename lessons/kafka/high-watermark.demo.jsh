// The leader has acknowledged one more record with acks=1. The striped part of its log is above the high watermark, so no consumer can read it.
producer(Map.of("acks", "1")).send(new ProducerRecord<>(given("trades"), "new")).get()
// kafka2 resumes, copies the records and returns to the ISR. The high watermark stays, because this topic needs three in-sync replicas.
/resume kafka2
/await
// kafka3 starts and catches up. With three replicas in the ISR, the high watermark moves to the end of the log.
/start kafka3
/await
