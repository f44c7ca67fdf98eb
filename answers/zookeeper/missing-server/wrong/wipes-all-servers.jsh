// caught by: znodes-survive
// Empties the healthy servers too.
// cause: torn-log
/stop zk1 zk2
/wipe zk1 zk2 zk3
/start zk1 zk2 zk3
/await
