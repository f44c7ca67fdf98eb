// caught by: leader-was-named
// Names the leader after the first restart.
zkServer.sh restart zk1
/await
/predict leader zk2
zkServer.sh restart zk3
/await
zkServer.sh restart zk2
/await
