// Start, add, remove, stop: no stopped server is ever a voter.
/start zk4 zk5
/await
zk reconfig -add server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181
zk reconfig -remove 1,2
/stop zk1 zk2
