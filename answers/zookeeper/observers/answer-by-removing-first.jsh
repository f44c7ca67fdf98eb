// Removes the branch, adds it again without votes, and tries the outage.
zk reconfig -remove 4,5
zk reconfig -add server.4=zk4:2888:3888:observer;2181
zk reconfig -add server.5=zk5:2888:3888:observer;2181
/stop zk1 zk2
/await
/predict one-down both
/predict two-down neither
