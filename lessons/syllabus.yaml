# The order of the lessons, and the only place where it is written.
# A track is a folder beside this file; a lesson is a Markdown file in it: zookeeper/tree is zookeeper/tree.md.
tracks:
  - name: welcome
    title: Welcome
    lessons:
      - first-steps

  - name: zookeeper
    title: ZooKeeper
    lessons:
      - introduction
      - tree
      - node-kinds
      - compare-and-set
      - sessions
      - one-shot-watches
      - install
      - rolling-restart
      - first-start
      - later-election
      - epoch-beats-zxid
      - lock
      - naming
      - configuration
      - membership
      - discovery
      - load-balancing

  - name: kafka
    title: Kafka
    lessons:
      - introduction
      - topics-and-order
      - acks
      - n-minus-one
      - crash-recovery
      - controller-election
      - add-a-broker
      - throughput
      - many-clients
