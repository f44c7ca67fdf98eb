package quorumbook.labs.kafka.consumergroups;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;
import quorumbook.labs.probe.GroupStatus;

/** The learner's consumers that use one rebalance protocol, and what the trial expects of them. */
final class TestedGroup {
    /** Matches the 3 in "[3]" and in "[orders-12-3]", so that a program may report numbers or TopicPartitions. */
    private static final Pattern PARTITION = Pattern.compile("(\\d{1,9})(?=[\\s,\\]}]|$)");

    private final String topic;
    private final String protocol;
    private final WorkerGroup group;
    private final List<Worker> members = new ArrayList<>();

    TestedGroup(Trial trial, String topic, String protocol) {
        this.topic = topic;
        this.protocol = protocol;
        this.group = new WorkerGroup(trial, topic + "-" + protocol);
    }

    /** The worker's name begins with the protocol; the checks tell the two groups apart by it. */
    void addMember() throws Exception {
        Worker member = group.member(protocol + " " + (members.size() + 1));
        members.add(member);
        member.start(Call.of("consume", topic, group.id(), protocol));
    }

    void awaitProcessed(List<String> values) throws Exception {
        group.awaitProcessed(values);
        group.record();
    }

    void awaitMembership() throws Exception {
        group.await(
                "the number of members",
                "1",
                Worker.REACTION_TIMEOUT,
                () -> Integer.toString(group.state().members().size()));
        group.await(
                "the protocol",
                protocol,
                Worker.REACTION_TIMEOUT,
                () -> group.state().protocol());
    }

    /** With a cooperative assignor a group is also stable between two rounds, while some partitions have no owner. */
    void awaitStable() throws Exception {
        String template = "{0}, with members: {1}, assigned partitions: {2}";
        String expected = Message.of(template, "Stable", members.size(), RebalanceScenario.PARTITIONS);
        group.await("the state", expected, Worker.CALL_TIMEOUT, () -> {
            GroupStatus status = group.state();
            int assigned = status.members().stream()
                    .mapToInt(member -> member.partitions().size())
                    .sum();
            return Message.of(template, status.state(), status.members().size(), assigned);
        });
    }

    void awaitReportedPartitions() throws Exception {
        String assigned = inAnyOrder(
                group.state().members().stream().map(member -> member.numbers().toString()));
        group.await(
                "the last report(\"owns\", …) of each member",
                assigned,
                Worker.REACTION_TIMEOUT,
                () -> inAnyOrder(members.stream().map(this::reportedPartitions)));
    }

    /** The broker does not know the workers' names, so the member is found by the partitions that it has reported. */
    void crashFirstMember() throws Exception {
        Worker first = members.remove(0);
        String partitions = reportedPartitions(first);
        group.crash(first, member -> member.numbers().toString().equals(partitions));
    }

    private String reportedPartitions(Worker member) {
        return group.lastReport(member, "owns")
                .map(text -> PARTITION
                        .matcher(text)
                        .results()
                        .map(match -> Integer.valueOf(match.group(1)))
                        .distinct()
                        .sorted()
                        .toList()
                        .toString())
                .orElse("no report");
    }

    private static String inAnyOrder(Stream<String> assignments) {
        return String.join(" and ", assignments.sorted().toList());
    }
}
