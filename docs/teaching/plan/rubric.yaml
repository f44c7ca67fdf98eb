# A program is worth 10 points, and any other exercise 5. Each exercise divides them among its checks.
points: 5
# The result of the extended check is a note in the feedback. Remove this line to grade faster.
extended: true
exercises:
  zookeeper/java-client: 10
  zookeeper/one-shot-watches: 10
  zookeeper/compare-and-set: 10
  zookeeper/configuration: 10
  kafka/first-client: 10
  kafka/acks: 10
  kafka/consumer-groups: 10
  kafka/offset-commits: 10
