// Starts them one by one. Afterwards it starts zk2, and creates the lost znode again.
/start zk3
/await
/predict leader 1
/predict decided-by epoch
/predict write-survives no
/start zk1
/await
/start zk2
/await
zk create $ledger/last again
