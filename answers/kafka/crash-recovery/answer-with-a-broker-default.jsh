// Flushes through the default of all brokers, which must not reach the topics of the lab.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-configs --alter --entity-type brokers --entity-default --add-config log.flush.interval.messages=1
admin.createTopics(List.of(new NewTopic(given("safe"), 1, (short) 3))).all().get();
