// With three voters, two servers of the data centre are a majority.
zk reconfig -add server.4=zk4:2888:3888:observer;2181,server.5=zk5:2888:3888:observer;2181
/predict one-down both
/predict two-down neither
