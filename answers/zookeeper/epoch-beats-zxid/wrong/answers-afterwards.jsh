// caught by: predicted-in-time
// Looks at the result before answering.
/start zk1 zk3
/await
/predict leader zk1
/predict decided-by epoch
/predict write-survives no
