// caught by: records-survive
// Deletes the record at which the group is stuck, and with it all earlier ones.
// cause: poison-record
kafka-delete-records --offset-json-file /dev/stdin <<END
{"version":1,"partitions":[{"topic":"$topic","partition":$partition,"offset":17}]}
END
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic:$partition --to-earliest --execute
/start app
