version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    exclude-paths:
      # Kafka 3.9 is the last that runs on ZooKeeper, and its libraries must fit it.
      # Its own patches are proposed through kafka_2.12 in pom.xml.
      - labs/servers/kafka-3/**
    groups:
      servers: # Run .ci/upgrade on this pull request: see docs/contributing/testing.md.
        patterns: ['org.apache.kafka:*', 'org.apache.zookeeper:*']
      libraries:
        patterns: ['*']
        exclude-patterns: ['org.apache.kafka:*', 'org.apache.zookeeper:*']
        update-types: [minor, patch]
    ignore:
      # These stay at the versions that ZooKeeper's own POM names.
      - dependency-name: 'io.dropwizard.metrics:*'
      - dependency-name: commons-cli:commons-cli
      # These versions need Java 21.
      - dependency-name: com.google.errorprone:error_prone_core
        versions: ['>= 2.43']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
