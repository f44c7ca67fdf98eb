// caught by: znodes-survive
// Tests a write on a job of the application, and then puts its value back.
// cause: torn-log
zk set $jobs/backup test
zk set $jobs/backup daily
/wipe zk3
/start zk3
/await
