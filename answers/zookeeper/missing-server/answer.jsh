// zk3 cannot read its transaction log. The other two have a quorum, so it can copy their data.
// cause: torn-log
/logs zk3 | grep Exception
zkServer.sh status
/wipe zk3
/start zk3
/await
