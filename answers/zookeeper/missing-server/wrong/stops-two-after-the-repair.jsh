// caught by: quorum-was-kept
// Repairs zk3, and then restarts zk1 while zk2 is stopped.
// cause: torn-log
/wipe zk3
/start zk3
/await
/stop zk2
/await
/restart zk1
/start zk2
/await
