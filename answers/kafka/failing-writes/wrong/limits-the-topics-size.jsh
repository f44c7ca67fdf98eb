// caught by: guarantees-are-kept
// Sets every size limit, including the one for retention.
// cause: size-limit
kafka-configs --alter --topic $topic --add-config max.message.bytes=1000000,retention.bytes=1000000
