// caught by: one-down-was-predicted
// Expects an observer to refuse writes.
zk reconfig -add server.4=zk4:2888:3888:observer;2181,server.5=zk5:2888:3888:observer;2181
/predict one-down read
/predict two-down neither
