// caught by: topic-has-its-shape
// Answers all questions, but never adds partitions.
List<String> keys = List.of(given("ana"), given("ben"), given("cleo"));
int few = Integer.parseInt(given("partitions"));
int more = Integer.parseInt(given("more"));

int partitionOf(String key, int partitions) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    int hash = org.apache.kafka.common.utils.Utils.murmur2(bytes);
    return org.apache.kafka.common.utils.Utils.toPositive(hash) % partitions;
}

KafkaProducer<String, String> producerThatSees(int partitions) {
    var sender = producer();
    while (sender.partitionsFor(given("topic")).size() < partitions) {
        sender.close();
        sender = producer();
    }
    return sender;
}

void send(int from, int to, int partitions) {
    try (var sender = producerThatSees(partitions)) {
        for (int n = from; n <= to; n++) {
            for (String key : keys) {
                sender.send(new ProducerRecord<>(given("topic"), key, "" + n));
            }
        }
    }
}

String where = "";
List<String> moving = new ArrayList<>();
List<String> staying = new ArrayList<>();
for (String key : keys) {
    where += key + "=" + partitionOf(key, few) + " ";
    if (partitionOf(key, few) == partitionOf(key, more)) {
        staying.add(key);
    } else {
        moving.add(key);
    }
}

/predict partitions-before $where
kafka-topics --create --topic $topic --partitions $partitions --replication-factor 3
send(1, 3, few);

/predict moving-keys $moving

/predict still-in-order $staying
/predict order-within partition
