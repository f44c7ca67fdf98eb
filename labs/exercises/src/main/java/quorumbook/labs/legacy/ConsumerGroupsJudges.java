package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.WorkerGroup;

/** Judges stored histories of revision 1 of the exercise {@code kafka/consumer-groups}. */
final class ConsumerGroupsJudges {
    private static final int PARTITIONS = 6;

    private ConsumerGroupsJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "rebalance-repeats-nothing",
                ConsumerGroupsJudges::nothingIsRepeated,
                "partitions-are-tracked",
                Checks.completes("two consumers share the topic", "the first consumer crashes"));
    }

    private static Verdict nothingIsRepeated(Evidence evidence) {
        Evidence join = evidence.phase("a second consumer joins");
        List<Event.Reported> reports = Stream.of(
                        evidence.phase("one consumer reads the topic"),
                        evidence.phase("the first consumer has started"),
                        join)
                .flatMap(phase -> phase.reports(WorkerGroup.PROCESSED).stream())
                .toList();
        for (String protocol : List.of("classic", "consumer")) {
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
