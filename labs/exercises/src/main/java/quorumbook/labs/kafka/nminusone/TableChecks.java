package quorumbook.labs.kafka.nminusone;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Request;
import quorumbook.labs.history.invariant.NoAcknowledgedRecordLost;
import quorumbook.labs.history.invariant.SentRecords;
import quorumbook.labs.kafka.nminusone.NMinusOne.Topic;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.text.Texts;

/**
 * Compares the learner's table of predictions with the experiment in which brokers are killed. Each cell says whether writes or reads work
 * with a number of dead brokers, and is empty if the history does not show that.
 */
record TableChecks(Evidence run) {
    private static final int LABEL_WIDTH = 16;

    static TableChecks of(Evidence evidence) {
        Evidence run = evidence.since(Replicas.DOWN);
        if (!run.has(KillScript.DEAD)) {
            throw stopWith(skipped("brokers are killed once the checks above hold"));
        }
        return new TableChecks(run);
    }

    Verdict table() {
        for (NMinusOne.Row row : NMinusOne.TABLE) {
            List<Boolean> found = IntStream.rangeClosed(0, NMinusOne.BROKERS)
                    .mapToObj(dead -> require(
                            cell(row, dead),
                            "the brokers did not answer in time for the row {0}; a machine that is less busy helps",
                            row.question().id()))
                    .toList();
            Prediction<List<Boolean>> prediction = row.question().answer(run);
            int dead = Arrays.mismatch(found.toArray(), prediction.value().toArray());
            if (dead >= 0) {
                return prediction
                        .wrong()
                        .see("kafka-topics --describe --topic {0}", row.topic().in(run.given()))
                        .actual(
                                explanation(row, dead, found.get(dead)),
                                found.stream().map(cell -> cell ? "yes" : "no").collect(Collectors.joining(" ")),
                                dead,
                                NMinusOne.BROKERS - dead,
                                row.topic().minimum());
            }
        }
        return pass("all four rows are as you predicted");
    }

    /** The lines of the table with the experiment's results; empty if the experiment has not run. */
    static List<String> measured(Evidence evidence) {
        TableChecks checks = new TableChecks(evidence.since(Replicas.DOWN));
        if (!checks.run.has(KillScript.DEAD)) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of(line(Texts.of("dead brokers"), Integer::toString)),
                        NMinusOne.TABLE.stream()
                                .map(row -> line(
                                        row.question().id(),
                                        dead -> checks.cell(row, dead)
                                                .map(works -> works ? "yes" : "no")
                                                .orElse("?"))))
                .toList();
    }

    /** Formats one table row. The label remains a separate text, so that it can be translated and then padded again. */
    private static String line(String label, IntFunction<String> cell) {
        String cells = IntStream.rangeClosed(0, NMinusOne.BROKERS)
                .mapToObj(dead -> "%5s".formatted(cell.apply(dead)))
                .collect(Collectors.joining());
        return Texts.join("", List.of(Texts.of("{0}{1}", label, " ".repeat(LABEL_WIDTH - label.length())), cells));
    }

    private static String explanation(NMinusOne.Row row, int dead, boolean works) {
        if (dead == NMinusOne.BROKERS) {
            return "{0}: with {1} dead no broker is there to answer";
        }
        if (!works) {
            return "{0}: with {1} dead the leader refuses, NotEnoughReplicas: {2} in sync, and the topic asks for {3}";
        }
        return row.writes()
                ? "{0}: with {1} dead it is taken: {2} in sync, and the topic asks for {3}"
                : "{0}: with {1} dead all is read: each replica in sync has everything that was acknowledged, and one is enough to read from";
    }

    private Optional<Boolean> cell(NMinusOne.Row row, int dead) {
        String topic = row.topic().in(run.given());
        int begin = indexOfDeadNote(Integer.toString(dead));
        int end = indexOfDeadNote(dead == NMinusOne.BROKERS ? KillScript.ALL_RESTARTED : Integer.toString(dead + 1));
        if (begin < 0 || end < 0 || !isProved(run.part(0, begin), topic, dead)) {
            return Optional.empty();
        }
        Request.What what = row.writes() ? Request.What.SEND : Request.What.READ;
        List<Operation> tries = Operations.of(run.history())
                .where(each -> each.request().what() == what
                        && each.request().target().equals(topic)
                        && each.invoked() >= begin
                        && each.invoked() < end);
        if (tries.stream().anyMatch(Operation::isOk)) {
            return Optional.of(true)
                    .filter(works -> row.writes()
                            || SentRecords.of(run.history().part(0, end), topic)
                                    .filter(records -> records.lost().isEmpty())
                                    .isPresent());
        }
        // With enough brokers alive, a refused write only shows that a broker was briefly out of the ISR, so it does
        // not count.
        boolean refused = NMinusOne.BROKERS - dead < row.topic().minimum()
                && tries.stream()
                        .anyMatch(each -> each.outcome().equals(new Outcome.Failed("NotEnoughReplicasException")));
        return refused || (dead == NMinusOne.BROKERS && !tries.isEmpty()) ? Optional.of(false) : Optional.empty();
    }

    /** Whether exactly {@code dead} brokers had been killed and had left the topic's ISR. */
    private static boolean isProved(Evidence before, String topic, int dead) {
        return before.all(Event.Inflicted.class).size() == dead
                && (dead == NMinusOne.BROKERS
                        || before.all(Event.PartitionSeen.class).stream()
                                .filter(seen -> seen.topic().equals(topic))
                                .reduce((earlier, later) -> later)
                                .filter(seen -> ReplicaProbe.inSync(seen).size() == NMinusOne.BROKERS - dead)
                                .isPresent());
    }

    private int indexOfDeadNote(String dead) {
        return run.events(KillScript.DEAD).stream()
                .filter(noted -> noted.value().equals(dead))
                .findFirst()
                .map(run.history().events()::indexOf)
                .orElse(-1);
    }

    Verdict loss() {
        require(indexOfDeadNote(KillScript.ALL_RESTARTED) >= 0, "not all brokers came back");
        for (Topic topic : Topic.values()) {
            String name = topic.in(run.given());
            require(
                    run.satisfies(new NoAcknowledgedRecordLost(name, KillScript.RECORDS)) instanceof Verdict.Pass,
                    "the history does not show that {0} kept its acknowledged records",
                    name);
        }
        return NMinusOne.LOST
                .answer(run)
                .compare(
                        0L,
                        "none: each acknowledged record was on all replicas in sync, and each broker came back with its disk");
    }
}
