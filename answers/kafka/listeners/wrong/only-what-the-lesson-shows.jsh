// caught by: both-partitions-take-writes
// the lesson's own lines
