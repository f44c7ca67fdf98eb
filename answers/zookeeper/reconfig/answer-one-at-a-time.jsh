// Swaps one server in each step. The first line has the addresses of the cluster on which it was typed.
/start zk4
zk reconfig -remove 2 -add 4=127.0.0.1:12001:12002:participant;127.0.0.1:12000
/stop zk2
/start zk5
zk reconfig -members server.3=zk3:2888:3888;2181,server.4=zk4:2888:3888;2181,server.5=zk5:2888:3888;2181
/stop zk1
