package quorumbook.labs.kafka.consumergroups;

import static quorumbook.labs.kafka.consumergroups.RebalanceScenario.PARTITIONS;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** The members of a group share a topic's partitions, which move in a rebalance under either protocol. */
public final class ConsumerGroups extends Exercise {
    public ConsumerGroups() {
        super(named("kafka/consumer-groups")
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "clicks-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, PARTITIONS);
                    Topics.append(
                            bench,
                            topic,
                            PARTITIONS,
                            IntStream.range(0, 2 * PARTITIONS)
                                    .mapToObj(number -> "click-" + number)
                                    .toList());
                })
                .trial(4, trial -> new RebalanceScenario(trial).run()));
    }

    @Override
    public List<Check> checks() {
        String processed = "records-are-processed";
        String member = "consumer-joins-the-group";
        return List.of(
                check(
                        processed,
                        "consume processes the records of all partitions",
                        Checks.callable(
                                "void consume(String topic, String group, String protocol)",
                                Checks.completes(RebalanceScenario.ALONE))),
                check(
                                member,
                                "consume joins the given group with the given protocol",
                                Checks.completes(RebalanceScenario.MEMBER))
                        .after(processed),
                check(
                                "rebalance-repeats-nothing",
                                "no record is processed twice when a consumer joins",
                                ConsumerGroups::nothingIsRepeated)
                        .after(member),
                check(
                                "partitions-are-tracked",
                                "each consumer reports the partitions that it owns, after a join and after a crash",
                                Checks.completes(RebalanceScenario.SHARED, RebalanceScenario.CRASH))
                        .after(member));
    }

    private static Verdict nothingIsRepeated(Evidence evidence) {
        Evidence join = evidence.phase(RebalanceScenario.JOIN);
        List<Event.Reported> reports = Stream.of(
                        evidence.phase(RebalanceScenario.ALONE), evidence.phase(RebalanceScenario.MEMBER), join)
                .flatMap(phase -> phase.reports(WorkerGroup.PROCESSED).stream())
                .toList();
        for (String protocol : RebalanceScenario.PROTOCOLS) {
            List<String> values = reports.stream()
                    .filter(report -> report.worker().startsWith(protocol))
                    .map(Event.Reported::value)
                    .toList();
            require(values.size() >= 2 * PARTITIONS, "the lab has not recorded all processed records");
            List<String> repeated = WorkerGroup.repeated(values);
            if (!repeated.isEmpty()) {
                return join.expected("when a second consumer joins, the group continues where the first one was")
                        .at(Event.Reported.class)
                        .actual("with group.protocol={0}, these records were processed twice: {1}", protocol, repeated);
            }
        }
        return pass("with each protocol, {0} records were processed once", 2 * PARTITIONS);
    }
}
