// Raises the limit for this topic alone, and keeps the readings for ever.
// cause: size-limit
kafka-configs --alter --topic $topic --add-config max.message.bytes=2000,retention.ms=-1
