// caught by: leader-went-last
// Restarts in the order of the numbers, with the leader in the middle.
/predict leader zk2
zkServer.sh restart zk1
/await
zkServer.sh restart zk2
/await
zkServer.sh restart zk3
/await
