// Spreads all partitions evenly from Java, without a throttle.
/predict replicas-at-first 0
/start kafka4
/await
var moves = new HashMap<TopicPartition, Optional<NewPartitionReassignment>>();
for (int p = 0; p < 8; p++) {
    moves.put(new TopicPartition(given("orders"), p), Optional.of(new NewPartitionReassignment(List.of(p % 4 + 1, (p + 1) % 4 + 1))));
}
admin.alterPartitionReassignments(moves).all().get();
/await
admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
