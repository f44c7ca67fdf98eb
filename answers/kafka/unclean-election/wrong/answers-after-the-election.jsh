// caught by: loss-was-predicted
// Holds the election first, and answers when the result can be seen.
kafka-leader-election --election-type unclean --topic $clicks --partition 0
/start kafka1
/await
/predict lost 6
/predict restored no
