// caught by: never-two-quorums
// Does not restart zk3 in the first round, so it still lists three servers when others list five.
/config zk4 --unset server.5
/start zk4
/await
/config zk1 server.4={zk4}
/restart zk1
/await
/config zk3 server.4={zk4}
/config zk2 server.4={zk4}
/restart zk2
/await
/start zk5
/await
/config zk1 server.5={zk5}
/restart zk1
/await
/config zk2 server.5={zk5}
/restart zk2
/await
/config zk3 server.5={zk5}
/restart zk3
/await
/config zk4 server.5={zk5}
/restart zk4
/await
