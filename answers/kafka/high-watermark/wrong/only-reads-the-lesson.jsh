// caught by: kafka2-took-over
// Looks at the cluster, and causes no failover.
// the lesson's own lines
