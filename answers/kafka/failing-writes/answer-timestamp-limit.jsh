// The topic refuses timestamps that are older than an hour. Allow six hours.
// cause: timestamp-limit
kafka-configs --alter --topic $topic --add-config message.timestamp.before.max.ms=21600000
