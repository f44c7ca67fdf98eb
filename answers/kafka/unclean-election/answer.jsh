// kafka2 is the first running broker in Replicas, and has 4 of the 10 records.
/predict lost 6
/predict restored no
kafka-leader-election --election-type unclean --topic $clicks --partition 0
/start kafka1
/await
