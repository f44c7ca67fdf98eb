// caught by: write-was-predicted
// Believes that a write is safe once it is in the leader's log.
/predict leader zk1
/predict decided-by epoch
/predict write-survives yes
/start zk1 zk3
/await
