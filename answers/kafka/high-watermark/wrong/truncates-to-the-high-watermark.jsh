// caught by: truncation-was-predicted
// Believes that a failover removes every record that was not committed.
/predict readable 5
/predict truncates-to 5
/kill kafka1
/resume kafka2
/await
/start kafka1 kafka3
/await
