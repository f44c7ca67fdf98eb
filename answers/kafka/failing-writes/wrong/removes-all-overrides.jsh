// caught by: guarantees-are-kept
// Removes all of the topic's settings, including its retention.
// cause: compaction
kafka-configs --alter --topic $topic --delete-config cleanup.policy,retention.ms
