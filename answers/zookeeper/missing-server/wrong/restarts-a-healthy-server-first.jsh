// caught by: quorum-was-kept
// Repairs zk3, but restarts zk1 before zk3 is back.
// cause: moved-log-folder
/config zk3 --unset dataLogDir
/restart zk1
/start zk3
/await
