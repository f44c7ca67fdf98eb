// caught by: one-failure-was-always-tolerated
// Stops two of five voters.
/start zk4 zk5
zk reconfig -add server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181
/stop zk1 zk2
zk reconfig -remove 1,2
