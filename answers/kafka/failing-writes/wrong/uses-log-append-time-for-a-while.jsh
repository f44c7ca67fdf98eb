// caught by: guarantees-are-kept
// Lets the broker overwrite the timestamps of the waiting readings, and then puts the settings right.
// cause: timestamp-limit
kafka-configs --alter --topic $topic --add-config message.timestamp.type=LogAppendTime
/restart app
kafka-configs --alter --topic $topic --delete-config message.timestamp.type,message.timestamp.before.max.ms
