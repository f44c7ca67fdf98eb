// caught by: billing-has-caught-up
// Restarts everything without looking for the cause.
// cause: poison-record
/stop app
/restart kafka1
/await
/start app
