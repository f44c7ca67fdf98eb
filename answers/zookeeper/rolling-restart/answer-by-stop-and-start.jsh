// The same with the commands of the prompt, in two steps each.
/predict leader 2
/stop zk3
/start zk3
/await
/stop zk1
/start zk1
/await
/stop zk2
/start zk2
/await
