// caught by: first-and-third-elected
// Lets zk2 take part.
/predict leader zk1
/predict decided-by epoch
/predict write-survives no
/start zk2 zk3
/await
