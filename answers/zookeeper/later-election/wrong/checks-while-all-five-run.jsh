// caught by: two-missed-one-transaction
// Checks before zk4 and zk5 have been stopped.
/start zk1 zk2 zk3
/await
/start zk4 zk5
/await
zk create $ledger 2
/await
