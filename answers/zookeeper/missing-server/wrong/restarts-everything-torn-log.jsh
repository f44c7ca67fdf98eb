// caught by: quorum-was-kept
// Restarts everything without looking for the cause.
// cause: torn-log
/restart app zk1 zk2
/start zk3
/await
