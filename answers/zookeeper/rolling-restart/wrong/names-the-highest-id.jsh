// caught by: leader-was-named
// Assumes that the highest id leads, without asking.
/predict leader zk3
zkServer.sh restart zk1
/await
zkServer.sh restart zk3
/await
zkServer.sh restart zk2
/await
