package quorumbook.labs.kafka.nminusone;

import static quorumbook.labs.kit.Precondition.holds;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;

/**
 * The exercise that shows that three replicas tolerate two failures for stored records, but not always for new writes. The learner predicts
 * the results for 0 to 3 dead brokers in a table, and kills two brokers. Then the trial kills all three in turn. The controller is a
 * separate node so that it survives.
 */
public final class NMinusOne extends Exercise {
    static final int BROKERS = 3;

    private static final AnswerType<List<Boolean>> YES_OR_NO_PER_COLUMN = AnswerType.of(
                    "yes or no for 0, 1, 2 and 3 dead brokers",
                    "no yes no yes",
                    answer -> Optional.of(AnswerType.words(answer))
                            .filter(words -> words.size() == BROKERS + 1
                                    && words.stream().allMatch(word -> word.matches("yes|y|true|no|n|false")))
                            .map(words -> words.stream()
                                    .map(word -> word.matches("yes|y|true"))
                                    .toList()))
            .matching("(yes|no)([ ,]+(yes|no)){3}");
    private static final AnswerType<List<String>> BROKER_NUMBERS = AnswerType.of(
                    "the numbers of brokers",
                    "1 2 3",
                    answer -> Optional.of(AnswerType.words(answer.replaceAll("(kafka|broker)-?", " ")))
                            .filter(words -> words.stream().allMatch(word -> word.matches("[1-3]")))
                            .map(words -> List.copyOf(new TreeSet<>(words))))
            .matching("[1-3]([ ,]+[1-3])*");

    static final List<Row> TABLE = List.of(
            row(
                    "writes-min-1",
                    true,
                    Topic.ONE,
                    "min.insync.replicas=1: is a write with acks=all taken with 0, 1, 2 and 3 dead brokers? Four times yes or no."),
            row(
                    "writes-min-2",
                    true,
                    Topic.TWO,
                    "min.insync.replicas=2: is a write with acks=all taken with 0, 1, 2 and 3 dead brokers? Four times yes or no."),
            row(
                    "reads-min-1",
                    false,
                    Topic.ONE,
                    "min.insync.replicas=1: can everything be read with 0, 1, 2 and 3 dead brokers? Four times yes or no."),
            row(
                    "reads-min-2",
                    false,
                    Topic.TWO,
                    "min.insync.replicas=2: can everything be read with 0, 1, 2 and 3 dead brokers? Four times yes or no."));
    static final Question<Long> LOST = new Question<>(
            "lost", "All three come back. How many of the acknowledged records are lost?", AnswerType.number());
    static final List<Question<List<String>>> IN_SYNC = List.of(
            new Question<>(
                    "in-sync-1",
                    "One broker was killed. Which ones are in sync, once it has left the ISR?",
                    BROKER_NUMBERS),
            new Question<>("in-sync-2", "A second one was killed. Which ones are in sync now?", BROKER_NUMBERS));

    record Row(Question<List<Boolean>> question, boolean isAboutWrites, Topic topic) {
        List<Boolean> usualResult() {
            int needed = isAboutWrites ? topic.minimum() : 1;
            return IntStream.rangeClosed(0, BROKERS)
                    .mapToObj(dead -> BROKERS - dead >= needed)
                    .toList();
        }
    }

    /** The two topics, named after their min.insync.replicas. */
    enum Topic {
        ONE,
        TWO;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        String nameIn(Given given) {
            return given.value(key());
        }

        int minimum() {
            return this == ONE ? 1 : 2;
        }
    }

    private static final Check ALL_RUN = safety(
                    "every-broker-runs", "every broker runs when the check begins", SetUpChecks::everyBrokerRuns)
            .onFailure("Some brokers are down. Start them once you have answered in-sync-1 and in-sync-2.");
    private static final Check REPLICAS = check(
                    "a-replica-on-each-broker",
                    "both topics have one partition, with a replica on each broker",
                    SetUpChecks::aReplicaOnEachBroker)
            .onFailure("A topic has too few replicas.")
            .onFailure("there is no such topic", "A topic of the task does not exist.")
            .onFailure("{0} partitions", "A topic has {0} partitions instead of one.")
            .after(ALL_RUN);

    /** The trial's experiment takes half a minute, so it runs only if these checks pass, which also ensures that predictions exist. */
    static final List<Check> PRECONDITIONS = List.of(
            ALL_RUN,
            REPLICAS,
            check(
                            "minimum-is-as-asked",
                            "one topic asks for 1 in-sync replica, the other one for 2",
                            SetUpChecks::minInsyncReplicasAreAsAsked)
                    .onFailure("A topic has the wrong min.insync.replicas.")
                    .after(REPLICAS),
            check("table-is-filled-in", "your table has its five rows", SetUpChecks::tableIsFilledIn),
            check("two-died-by-your-hand", "you killed two brokers, one by one", SetUpChecks::twoWereKilled)
                    .onFailure("Your kills and answers did not follow the steps of the task.")
                    .onFailure("down: {0}", "The wrong number of brokers was down when you answered.")
                    .onFailure("{0} was {1}", "You did not end {0} with /kill.")
                    .onFailure("in sync in {0} when {1} is answered: {2}", "You answered before the ISR had changed.")
                    .after(REPLICAS));

    public NMinusOne() {
        super(named("kafka/n-minus-one")
                .on(KRaft.separate(BROKERS, 1), Capability.KILL)
                .given(draw -> draw.word("one", "one-").word("two", "two-"))
                .asks(TABLE.stream().map(Row::question).toArray(Question<?>[]::new))
                .asks(LOST, IN_SYNC.get(0), IN_SYNC.get(1))
                .experiment(
                        trial -> new KillScript(trial).run(),
                        holds(
                                trial -> new Replicas(trial.bench()).record(trial),
                                PRECONDITIONS.toArray(Check[]::new))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Predicate<Evidence> hasActedOnCluster = e -> e.actions().first().isPresent()
                && !e.all(Event.PartitionSeen.class).isEmpty();
        String noActionReason = "you have not killed a broker that has the topics of the task";
        PartialCredit credit = new PartialCredit()
                .shares(10, "table-is-as-foretold")
                .shares(4, "two-died-by-your-hand")
                .shares(2, "loss-is-as-foretold")
                .harmless(2, ALL_RUN.id())
                .withoutShare("table-is-filled-in")
                .independent("minimum-is-as-asked", "two-died-by-your-hand")
                .lastStep(LastStep::startBrokers)
                .onlyAfter(ALL_RUN.id(), hasActedOnCluster, noActionReason)
                .onlyAfter("two-died-by-your-hand", hasActedOnCluster, noActionReason)
                .parts(
                        "two-died-by-your-hand",
                        List.of(1, 2),
                        (e, count) ->
                                Set.copyOf(e.actions().of(Verb.KILLED).nodes()).size() >= count)
                .parts("two-died-by-your-hand", List.of(1, 2), SetUpChecks::namedTheSurvivors)
                .predicts("loss-is-as-foretold", LOST, 0L);
        TABLE.forEach(row -> credit.predicts("table-is-as-foretold", row.question(), row.usualResult()));
        return Optional.of(credit);
    }

    private static Row row(String id, boolean isAboutWrites, Topic topic, String text) {
        return new Row(new Question<>(id, text, YES_OR_NO_PER_COLUMN), isAboutWrites, topic);
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws InterruptedException {
        return IN_SYNC.stream().anyMatch(each -> each.id().equals(question))
                ? new Replicas(bench).stateAtPrediction()
                : Map.of();
    }

    @Override
    public boolean isAtRest(Bench bench) throws ExecutionException, InterruptedException {
        return new Replicas(bench).isAtRest();
    }

    @Override
    public boolean canBeAnsweredAgain(String question) {
        return IN_SYNC.stream().anyMatch(each -> each.id().equals(question));
    }

    @Override
    public List<String> measurements(History history) {
        return TableChecks.resultTableLines(Evidence.of(history));
    }

    @Override
    public List<Check> checks() {
        return Stream.concat(
                        PRECONDITIONS.stream(),
                        Stream.of(
                                check(
                                        "table-is-as-foretold",
                                        "writes and reads went as your table says",
                                        e -> TableChecks.of(e).judgeTable()),
                                check(
                                        "loss-is-as-foretold",
                                        "you predicted how much is lost",
                                        e -> TableChecks.of(e).judgeLossPrediction())))
                .toList();
    }
}
