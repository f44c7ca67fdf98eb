// caught by: reading-was-predicted
// Believes that a record is committed once it is in the leader's log.
/predict readable 12
/predict truncates-to 9
/kill kafka1
/resume kafka2
/await
/start kafka1 kafka3
/await
