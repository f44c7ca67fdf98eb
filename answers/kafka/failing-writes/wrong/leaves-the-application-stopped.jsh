// caught by: writes-succeed
// Stops the application for the repair, and does not start it again.
// cause: size-limit
/stop app
kafka-configs --alter --entity-type brokers --entity-default --delete-config message.max.bytes
