// caught by: first-and-third-elected
// Stops zk3 before the check.
/predict leader zk1
/predict decided-by epoch
/predict write-survives no
/start zk1 zk3
/await
/stop zk3
/await
