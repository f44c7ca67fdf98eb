// caught by: unclean-election-is-off
// Enables unclean election for the topic, and never disables it.
/predict lost 6
/predict restored no
kafka-configs --alter --entity-type topics --entity-name $clicks --add-config unclean.leader.election.enable=true
/start kafka1
/await
