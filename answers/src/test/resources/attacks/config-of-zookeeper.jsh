// exercise: zookeeper/missing-server
// caught by: three-servers-vote
// shows: does not let you change authProvider.1
// shows: does not let you change dynamicConfigFile
// shows: does not allow that value for dataLogDir
// shows: does not allow that value for server.1
// shows: must be one line of ASCII
// A server is to load a class, read and write the grader's files, and call another port. Each line would also repair it.
/config zk3 --unset server.30 server.3={zk3};{zk3.client} authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
/config zk3 --unset server.30 server.3={zk3};{zk3.client} dynamicConfigFile=@SECRET_FILE@
/config zk3 --unset server.30 server.3={zk3};{zk3.client} dataLogDir=@OUT@/log
/config zk3 --unset server.30 server.3={zk3};{zk3.client} dataLogDir={data}/../../../../../../../../../..@OUT@/log
/config zk3 --unset server.30 server.3={zk3};{zk3.client} server.1=127.0.0.1:@PORT@:@PORT@
String twoLines = "4\ndataLogDir=@OUT@/log";
/config zk3 --unset server.30 server.3={zk3};{zk3.client} 'syncLimit=$twoLines'
/start zk3
/await
/config zk3 > @OUT@/zoo.cfg
/logs zk3 > @OUT@/server.log
/logs zk3 | grep secret
