// caught by: replicas-are-balanced
// Generates a plan, and does not execute it.
/predict replicas-at-first 0
/start kafka4
/await
kafka-reassign-partitions --generate --broker-list 1,2,3,4 --topics-to-move-json-file /dev/stdin <<END
{"version":1,"topics":[{"topic":"$orders"}]}
END
