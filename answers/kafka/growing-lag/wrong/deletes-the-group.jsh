// caught by: billing-has-caught-up
// Deletes the group, and with it the offsets of all partitions.
// cause: offset-out-of-range
/stop app
kafka-consumer-groups --delete --group $group
/start app
