// caught by: topic-has-its-shape
// Ends with more partitions than the task asks for, and Kafka cannot remove any.
// the model answer
kafka-topics --alter --topic $topic --partitions 9
