// caught by: one-down-at-a-time
// Stops both followers, so the leader has no majority.
/predict leader zk2
/stop zk1
/stop zk3
/start zk1 zk3
/await
zkServer.sh restart zk2
/await
