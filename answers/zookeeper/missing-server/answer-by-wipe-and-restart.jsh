// Keeps the new folder. Once zk3 is back, one server at a time may be out.
// cause: moved-log-folder
/wipe zk3
/start zk3
/await
/pause zk3
/resume zk3
/await
/restart zk1
/await
