// Creates the topic again from Java, with the minimum and with another leader.
admin.deleteTopics(List.of(given("orders"))).all().get();
admin.createTopics(List.of(new NewTopic(given("orders"), Map.of(0, List.of(3, 1, 2)))
        .configs(Map.of("min.insync.replicas", "2")))).all().get();
/predict slow-follower delayed
/predict acks-1 yes
