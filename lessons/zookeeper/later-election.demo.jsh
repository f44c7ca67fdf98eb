/start zk1 zk3 zk5
/await
/start zk4
/await
zk create /demo 1
/await
/stop zk4
/await
zk set /demo 2
/await
/kill zk5
/await
/start zk4
/await
