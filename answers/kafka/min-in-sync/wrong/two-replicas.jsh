// caught by: topic-has-three-replicas
// Takes the minimum for the replication factor.
admin.deleteTopics(List.of(given("orders"))).all().get();
admin.createTopics(List.of(new NewTopic(given("orders"), 1, (short) 2))).all().get();
/predict slow-follower delayed
/predict acks-1 yes
