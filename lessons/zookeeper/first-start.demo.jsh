/start zk4
/await
/start zk1
/await
/start zk2
/await
/start zk5
/await
