// caught by: znodes-survive
// Suspects a znode, and replaces it.
// cause: torn-log
zk delete $jobs/backup
zk create $jobs/backup daily
/wipe zk3
/start zk3
/await
