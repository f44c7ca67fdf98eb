exercises:
  zookeeper/tree: 5
