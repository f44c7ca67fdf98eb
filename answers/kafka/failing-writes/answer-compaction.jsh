// A compacted topic refuses records without a key.
// cause: compaction
kafka-configs --alter --topic $topic --add-config cleanup.policy=delete
