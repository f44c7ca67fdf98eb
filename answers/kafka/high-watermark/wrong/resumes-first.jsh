// caught by: kafka2-took-over
// Lets the followers catch up while kafka1 is alive.
/predict readable 5
/predict truncates-to 9
/resume kafka2
/start kafka3
/await
