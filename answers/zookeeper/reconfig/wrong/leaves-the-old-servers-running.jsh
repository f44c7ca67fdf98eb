// caught by: only-the-members-run
// Expects a removed server to stop by itself.
/start zk4 zk5
zk reconfig -add server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181 -remove 1,2
