// shows: /config only shows settings
// An exercise without an allow list accepts no change, not even a harmless one.
/config zk1 maxClientCnxns=1
/config zk1 dataLogDir=@OUT@/log
/restart zk1
/await
