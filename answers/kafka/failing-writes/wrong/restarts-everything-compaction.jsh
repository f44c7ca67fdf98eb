// caught by: writes-succeed
// Restarts everything without looking for the cause.
// cause: compaction
/stop app
/restart kafka1
/await
/start app
