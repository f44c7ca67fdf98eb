// caught by: two-missed-one-transaction
// zk4 and zk5 were not started while zk3 led.
/start zk1 zk2 zk3
/await
zk create $ledger 2
zk set $ledger $news
/predict next-leader 2
/predict between-2-and-4 zxid
/predict between-1-and-2 sid
/kill zk3
/start zk4
/await
