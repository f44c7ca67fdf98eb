// caught by: reason-was-predicted
// Names the right leader for the wrong reason.
/predict leader zk1
/predict decided-by zxid
/predict write-survives no
/start zk1 zk3
/await
