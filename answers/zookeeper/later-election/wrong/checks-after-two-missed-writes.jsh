// caught by: two-missed-one-transaction
// Writes twice while zk4 and zk5 are down, and checks while zk3 still leads.
/start zk1 zk2 zk3
/await
/start zk4 zk5
/await
zk create $ledger 2
/await
/stop zk4 zk5
/await
zk set $ledger 3
zk set $ledger $news
