package quorumbook.labs.kafka.crashrecovery;

import java.util.List;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.PowerLoss;

/** The outage in each of the trial's three rounds. The record counts add up to a prime, so flushing every n records misses some. */
enum Outage {
    KILL("kafka1 is killed", 20, List.of(1)),
    POWER_OF_ONE("kafka1 loses power", 20, List.of(1)),
    POWER_OF_ALL("all three lose power", 19, List.of(1, 2, 3));

    private final String phase;
    private final int records;
    private final List<NodeId> brokers;

    Outage(String phase, int records, List<Integer> brokers) {
        this.phase = phase;
        this.records = records;
        this.brokers = brokers.stream().map(NodeId::kafka).toList();
    }

    String phase() {
        return phase;
    }

    int records() {
        return records;
    }

    Fault fault(List<String> topics) {
        return this == KILL ? new Fault.Crash(brokers.get(0)) : new PowerLoss(brokers, topics);
    }
}
