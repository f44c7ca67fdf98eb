// zk3 is not in its own list of servers. {zk3} and {zk3.client} stand for its addresses.
// cause: wrong-id
/logs zk3 | grep Exception
/config zk3 --unset server.30 server.3={zk3}:participant;{zk3.client}
/start zk3
/await
