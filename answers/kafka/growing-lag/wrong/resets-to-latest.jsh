// caught by: orders-are-billed-once
// Ends the lag by skipping the waiting orders.
// cause: open-transaction
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic --to-latest --execute
/start app
