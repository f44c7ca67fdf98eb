// caught by: writes-succeed
// Raises the limit in the file, which a dynamic setting overrides, and restarts everything.
// cause: size-limit
/config kafka1 message.max.bytes=1000000
/stop app
/restart kafka1
/await
/start app
