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

    Verdict judgeTable() {
        for (NMinusOne.Row row : NMinusOne.TABLE) {
            List<Boolean> actualCells = IntStream.rangeClosed(0, NMinusOne.BROKERS)
                    .mapToObj(deadBrokers -> require(
                            cell(row, deadBrokers),
                            "the brokers did not answer in time for the row {0}; a machine that is less busy helps",
                            row.question().id()))
                    .toList();
            Prediction<List<Boolean>> prediction = row.question().answer(run);
            int deadBrokers =
                    Arrays.mismatch(actualCells.toArray(), prediction.value().toArray());
            if (deadBrokers >= 0) {
                return prediction
                        .wrong()
                        .see("kafka-topics --describe --topic {0}", row.topic().nameIn(run.given()))
                        .actual(
                                explanation(row, deadBrokers, actualCells.get(deadBrokers)),
                                actualCells.stream()
                                        .map(cell -> cell ? "yes" : "no")
                                        .collect(Collectors.joining(" ")),
                                deadBrokers,
                                NMinusOne.BROKERS - deadBrokers,
                                row.topic().minimum());
            }
        }
        return pass("all four rows are as you predicted");
    }

    /** The lines of the table with the experiment's results; empty if the experiment has not run. */
    static List<String> resultTableLines(Evidence evidence) {
        TableChecks checks = new TableChecks(evidence.since(Replicas.DOWN));
        if (!checks.run.has(KillScript.DEAD)) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of(line(Texts.of("dead brokers"), Integer::toString)),
                        NMinusOne.TABLE.stream()
                                .map(row -> line(
                                        row.question().id(),
                                        deadBrokers -> checks.cell(row, deadBrokers)
                                                .map(works -> works ? "yes" : "no")
                                                .orElse("?"))))
                .toList();
    }

    /** Formats one table row. The label remains a separate text, so that it can be translated and then padded again. */
    private static String line(String label, IntFunction<String> cell) {
        String cells = IntStream.rangeClosed(0, NMinusOne.BROKERS)
                .mapToObj(deadBrokers -> "%5s".formatted(cell.apply(deadBrokers)))
                .collect(Collectors.joining());
        return Texts.join("", List.of(Texts.of("{0}{1}", label, " ".repeat(LABEL_WIDTH - label.length())), cells));
    }

    private static String explanation(NMinusOne.Row row, int deadBrokers, boolean works) {
        if (deadBrokers == NMinusOne.BROKERS) {
            return "{0}: with {1} dead no broker is there to answer";
        }
        if (!works) {
            return "{0}: with {1} dead the leader refuses, NotEnoughReplicas: {2} in sync, and the topic asks for {3}";
        }
        return row.isAboutWrites()
                ? "{0}: with {1} dead it is taken: {2} in sync, and the topic asks for {3}"
                : "{0}: with {1} dead all is read: each replica in sync has everything that was acknowledged, and one is enough to read from";
    }

    private Optional<Boolean> cell(NMinusOne.Row row, int deadBrokers) {
        String topic = row.topic().nameIn(run.given());
        int begin = indexOfDeadNote(Integer.toString(deadBrokers));
        int end = indexOfDeadNote(
                deadBrokers == NMinusOne.BROKERS ? KillScript.ALL_RESTARTED : Integer.toString(deadBrokers + 1));
        if (begin < 0 || end < 0 || !wereKilledAndLeftIsr(run.part(0, begin), topic, deadBrokers)) {
            return Optional.empty();
        }
        Request.What what = row.isAboutWrites() ? Request.What.SEND : Request.What.READ;
        List<Operation> tries = Operations.of(run.history())
                .where(each -> each.request().what() == what
                        && each.request().target().equals(topic)
                        && each.invoked() >= begin
                        && each.invoked() < end);
        if (tries.stream().anyMatch(Operation::isOk)) {
            return Optional.of(true)
                    .filter(works -> row.isAboutWrites()
                            || SentRecords.of(run.history().part(0, end), topic)
                                    .filter(records -> records.lost().isEmpty())
                                    .isPresent());
        }
        // With enough brokers alive, a refused write only shows that a broker was briefly out of the ISR, so it does
        // not count.
        boolean refused = NMinusOne.BROKERS - deadBrokers < row.topic().minimum()
                && tries.stream()
                        .anyMatch(each -> each.outcome().equals(new Outcome.Failed("NotEnoughReplicasException")));
        return refused || (deadBrokers == NMinusOne.BROKERS && !tries.isEmpty())
                ? Optional.of(false)
                : Optional.empty();
    }

    /** Whether exactly {@code deadBrokers} brokers had been killed and had left the topic's ISR. */
    private static boolean wereKilledAndLeftIsr(Evidence before, String topic, int deadBrokers) {
        return before.all(Event.Inflicted.class).size() == deadBrokers
                && (deadBrokers == NMinusOne.BROKERS
                        || before.all(Event.PartitionSeen.class).stream()
                                .filter(seen -> seen.topic().equals(topic))
                                .reduce((earlier, later) -> later)
                                .filter(seen -> ReplicaProbe.inSync(seen).size() == NMinusOne.BROKERS - deadBrokers)
                                .isPresent());
    }

    private int indexOfDeadNote(String deadBrokers) {
        return run.events(KillScript.DEAD).stream()
                .filter(noted -> noted.value().equals(deadBrokers))
                .findFirst()
                .map(run.history().events()::indexOf)
                .orElse(-1);
    }

    Verdict judgeLossPrediction() {
        require(indexOfDeadNote(KillScript.ALL_RESTARTED) >= 0, "not all brokers came back");
        for (Topic topic : Topic.values()) {
            String name = topic.nameIn(run.given());
            require(
                    run.satisfies(new NoAcknowledgedRecordLost(name, KillScript.RECORDS_PER_STEP))
                            instanceof Verdict.Pass,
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
