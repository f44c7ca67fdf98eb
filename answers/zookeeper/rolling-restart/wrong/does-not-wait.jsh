// caught by: majority-was-kept
// Stops the next server while the last one is still starting.
/predict leader zk2
zkServer.sh restart zk1
zkServer.sh restart zk3
zkServer.sh restart zk2
/await
