// caught by: three-servers-vote
// Makes zk3 an ensemble of its own.
// cause: wrong-id
/config zk3 --unset server.1 --unset server.2 --unset server.30 server.3={zk3};{zk3.client}
/start zk3
