// caught by: billing-has-caught-up
// Skips the right record, but does not start the application again.
// cause: poison-record
/logs app | grep ERROR
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic:$partition --shift-by 1 --execute
