// Flushes through the brokers' default, so the lab's own topics lose nothing either.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-configs --alter --entity-type brokers --entity-default --add-config log.flush.interval.messages=1
admin.createTopics(List.of(new NewTopic(given("safe"), 1, (short) 3))).all().get();
