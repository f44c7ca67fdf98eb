// caught by: three-servers-vote
// Removes the damaged files, but does not start zk3.
// cause: torn-log
/logs zk3 | grep Exception
zkServer.sh status
/wipe zk3
