// The epoch is compared first, so zk1 wins, and zk3 drops what zk1 does not have.
/predict leader zk1
/predict decided-by epoch
/predict write-survives no
/start zk1 zk3
/await
