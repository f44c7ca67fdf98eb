kafka-cluster list-endpoints
/stop kafka2
/config kafka2 advertised.listeners=CLIENT://localhost:{kafka2.port}
/start kafka2
