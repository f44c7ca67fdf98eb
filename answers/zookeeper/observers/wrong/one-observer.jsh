// caught by: branch-is-not-needed
// Leaves four voters, whose majority is still three.
zk reconfig -add server.5=zk5:2888:3888:observer;2181
/predict one-down both
/predict two-down neither
