// dataLogDir was added, but the logs are still in dataDir.
// cause: moved-log-folder
/logs zk3 | grep Exception
/config zk3 --unset dataLogDir
/start zk3
/await
