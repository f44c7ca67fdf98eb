// caught by: payments-lost-nothing
// Holds the election for every offline partition.
/predict lost 6
/predict restored no
kafka-leader-election --election-type unclean --all-topic-partitions
/start kafka1
/await
