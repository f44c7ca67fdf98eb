package quorumbook.labs.kafka.consumergroups;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;

/** Lets a member join and another crash, in two groups at once: one for each rebalance protocol. Both read the same topic. */
final class RebalanceScenario {
    static final String ALONE = "one consumer reads the topic";
    static final String MEMBER = "the first consumer has started";
    static final String JOIN = "a second consumer joins";
    static final String SHARED = "two consumers share the topic";
    static final String CRASH = "the first consumer crashes";

    static final int PARTITIONS = 6;
    static final List<String> PROTOCOLS = List.of("classic", "consumer");

    private final Trial trial;
    private final String topic;
    private final List<TestedGroup> groups = new ArrayList<>();
    private char round = 'a';

    RebalanceScenario(Trial trial) throws Exception {
        this.trial = trial;
        this.topic = Topics.fresh(trial, "check", PARTITIONS);
        PROTOCOLS.forEach(protocol -> groups.add(new TestedGroup(trial, topic, protocol)));
    }

    void run() throws Exception {
        trial.phase(ALONE);
        List<String> first = append();
        inBoth(TestedGroup::addMember);
        inBoth(group -> group.awaitProcessed(first));

        trial.phase(MEMBER);
        inBoth(TestedGroup::awaitMembership);

        trial.phase(JOIN);
        inBoth(TestedGroup::addMember);
        awaitRebalance();

        trial.phase(SHARED);
        inBoth(TestedGroup::awaitReportedPartitions);

        trial.phase(CRASH);
        inBoth(TestedGroup::crashFirstMember);
        awaitRebalance();
        inBoth(TestedGroup::awaitReportedPartitions);
    }

    /** A member that has processed the new record of a partition has passed all that it is going to repeat there. */
    private void awaitRebalance() throws Exception {
        inBoth(TestedGroup::awaitStable);
        List<String> values = append();
        inBoth(group -> group.awaitProcessed(values));
    }

    /** Writes one record to each partition. Its value has a letter for the round, and ends with the partition. */
    private List<String> append() throws Exception {
        String stem = String.valueOf(round++) + (10 + trial.random().nextInt(90));
        List<String> values = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> stem + "-" + partition)
                .toList();
        Topics.append(trial.bench(), topic, PARTITIONS, values);
        return values;
    }

    private void inBoth(Exercise.Step<TestedGroup> step) throws Exception {
        for (TestedGroup group : groups) {
            step.run(group);
        }
    }
}
