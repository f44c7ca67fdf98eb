// caught by: brokers-were-restarted
// Stops the last broker, and does not start it again.
kafka-reassign-partitions --execute --reassignment-json-file /dev/stdin <<END
{"version":1,"partitions":[
  {"topic":"$payments","partition":0,"replicas":[1,2,3]},
  {"topic":"$payments","partition":1,"replicas":[2,3,1]},
  {"topic":"$payments","partition":2,"replicas":[3,1,2]}]}
END
/await
/restart kafka1
/await
/stop kafka2
/wipe kafka2
/start kafka2
/await
/stop kafka3
