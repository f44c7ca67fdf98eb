// Creates the topic from Java.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
admin.createTopics(List.of(new NewTopic(given("safe"), 1, (short) 3)
        .configs(Map.of("flush.messages", "1", "min.insync.replicas", "2")))).all().get();
