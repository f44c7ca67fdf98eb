// caught by: loss-was-predicted
// Believes that the replica with the most records is elected.
/predict lost 2
/predict restored no
kafka-leader-election --election-type unclean --topic $clicks --partition 0
/start kafka1
/await
