// The committed offset is below the first record. Continue at that record, on this partition only.
// cause: offset-out-of-range
/logs app | grep ERROR
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic:$partition --to-earliest --execute
/start app
