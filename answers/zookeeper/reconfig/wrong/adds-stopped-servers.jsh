// caught by: one-failure-was-always-tolerated
// Adds two voters that do not run yet.
zk reconfig -add server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181
/start zk4 zk5
zk reconfig -remove 1,2
/stop zk1 zk2
