// caught by: two-down-was-predicted
// Takes three of five servers for a majority.
zk reconfig -add server.4=zk4:2888:3888:observer;2181,server.5=zk5:2888:3888:observer;2181
/predict one-down both
/predict two-down both
