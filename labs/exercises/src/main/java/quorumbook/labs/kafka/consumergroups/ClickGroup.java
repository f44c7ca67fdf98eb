package quorumbook.labs.kafka.consumergroups;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.kit.BusyMember;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ReportingGroup;
import quorumbook.labs.kit.Worker;

/** A group of the learner's consumers of click records, for the shared scenarios in {@link BusyMember} and {@code KafkaFaults}. */
final class ClickGroup extends ReportingGroup {
    /** The longest processing time of a record. It is short, because a rebalance waits for a whole batch. */
    private static final Duration LONGEST_RECORD = Duration.ofMillis(200);

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(250);

    private final Case run;
    private List<String> assigned = List.of();

    ClickGroup(Case run, String protocol) throws Exception {
        super(run, ClickTopic.PARTITIONS, (topic, instance) -> Call.of("consume", topic, topic, protocol));
        this.run = run;
    }

    void moveWhileBusy(BusyMember.Slow slow) throws Exception {
        BusyMember member = new BusyMember(run, this, BusyMember.Repeats.NONE);
        if (!ConsumeScenarios.usesCooperativeAssignor(run, group())) {
            member.loseAndRegainPartitions(slow, LONGEST_RECORD);
        } else if (slow == BusyMember.Slow.COMMITS) {
            member.finishRebalanceDuringABatch();
        }
    }

    /** A member that ignores {@code onPartitionsLost} fails here: it keeps reporting partitions that moved to the other member. */
    @Override
    public void expectOfBoth(Worker evicted, Worker other) throws Exception {
        run.await(
                Worker.CALL_TIMEOUT,
                () -> {
                    Eventually.pause(PROBE_INTERVAL, "the probes must not load the broker");
                    assigned = group().state().members().stream()
                            .map(member -> member.numbers().toString())
                            .sorted()
                            .toList();
                    return Stream.of(evicted, other)
                            .map(member -> ConsumeScenarios.reportedPartitions(group(), member))
                            .toList();
                },
                reported -> !assigned.contains("[]")
                        && assigned.equals(reported.stream().sorted().toList()),
                "two members share the partitions, and each reports its own",
                "their last reports are {0}");
    }
}
