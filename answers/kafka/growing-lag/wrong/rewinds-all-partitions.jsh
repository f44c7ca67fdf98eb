// caught by: orders-are-billed-once
// Also rewinds the healthy partitions.
// cause: offset-out-of-range
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic --to-earliest --execute
/start app
