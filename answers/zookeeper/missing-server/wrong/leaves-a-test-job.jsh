// caught by: znodes-survive
// Tests a write among the jobs of the application, and leaves the znode there.
// cause: torn-log
zk create $jobs/test
/wipe zk3
/start zk3
/await
