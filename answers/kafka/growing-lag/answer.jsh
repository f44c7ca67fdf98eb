// The log shows the same offset again and again. Skip that one record.
// cause: poison-record
/logs app | grep ERROR
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic:$partition --shift-by 1 --execute
/start app
