version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    exclude-paths:
      - labs/servers/kafka-3/** # Kafka 3.9 is the last that runs on ZooKeeper, and its libraries must fit it.
    groups:
      servers: # Run .ci/upgrade on this pull request: see docs/testing.md.
        patterns: ['org.apache.kafka:*', 'org.apache.zookeeper:*']
      libraries:
        patterns: ['*']
        exclude-patterns: ['org.apache.kafka:*', 'org.apache.zookeeper:*']
        update-types: [minor, patch]
    ignore:
      # These need Java 21.
      - dependency-name: com.google.errorprone:error_prone_core
        versions: ['>= 2.43']
      - dependency-name: com.puppycrawl.tools:checkstyle
        versions: ['>= 13']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
