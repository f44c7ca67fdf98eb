// caught by: each-server-was-restarted
// Kills a server instead of stopping it.
/predict leader zk2
/kill zk1
/start zk1
/await
zkServer.sh restart zk3
/await
zkServer.sh restart zk2
/await
