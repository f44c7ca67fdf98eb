// caught by: leader-was-predicted
// Expects the server with the most data to win.
/predict leader zk3
/predict decided-by epoch
/predict write-survives no
/start zk1 zk3
/await
