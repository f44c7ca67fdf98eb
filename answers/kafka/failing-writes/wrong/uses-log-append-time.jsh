// caught by: guarantees-are-kept
// Lets the broker overwrite the timestamps.
// cause: timestamp-limit
kafka-configs --alter --topic $topic --add-config message.timestamp.type=LogAppendTime
