// The followers first, each back before the next stops. The leader last.
zkServer.sh status
/predict leader zk2
zkServer.sh restart zk1
/await
zkServer.sh restart zk3
/await
zkServer.sh restart zk2
/await
