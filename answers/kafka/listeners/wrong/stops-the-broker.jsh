// caught by: both-partitions-take-writes
// Partition 1 has no other replica.
/stop kafka2
