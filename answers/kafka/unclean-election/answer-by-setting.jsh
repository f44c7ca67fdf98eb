// Takes kafka2 away so that kafka3, which has 8 records, is elected. Enables the setting only for a moment.
/predict lost 2
/predict restored no
/kill kafka2
/await
kafka-configs --alter --entity-type topics --entity-name $clicks --add-config unclean.leader.election.enable=true
while (admin.describeTopics(List.of(given("clicks"))).allTopicNames().get().get(given("clicks")).partitions().get(0).isr().isEmpty()) {
    Thread.sleep(100);
}
kafka-configs --alter --entity-type topics --entity-name $clicks --delete-config unclean.leader.election.enable
/start kafka1 kafka2
/await
