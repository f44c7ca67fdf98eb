// caught by: billing-has-caught-up
// Restarts everything without looking for the cause.
// cause: open-transaction
/stop app
/restart kafka1
/await
/start app
