points: 10
exercises:
  zookeeper/java-client: 20
