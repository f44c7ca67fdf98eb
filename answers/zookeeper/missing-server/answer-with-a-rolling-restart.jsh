// Once zk3 is back, another server may be restarted.
// cause: torn-log
/wipe zk3
/start zk3
/await
/restart zk1
/await
