// caught by: clicks-did-not-wait
// Starts kafka1 without an election.
/predict lost 6
/predict restored no
/start kafka1
/await
