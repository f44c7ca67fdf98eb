package quorumbook.labs.kafka.controllerelection;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.KafkaOnZooKeeper;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.observe.Observation;

/**
 * The exercise on controller election in ZooKeeper mode, where the broker that first creates the ephemeral znode {@code /controller} wins.
 * The exercise watches that znode from the start, so it knows the transactions that began and ended each controller's term.
 */
public final class ControllerElection extends Exercise {
    static final int BROKERS = 3;

    /** A submission is a fixed script that names the broker to kill, so the first controller must always be the same. */
    private static final int FIRST_CONTROLLER = 2;

    enum Wait {
        AT_ONCE,
        SESSION
    }

    private static final AnswerType<Wait> WAIT = AnswerType.oneOf(
            "at-once or session",
            "session",
            Map.of(
                    "at-once",
                    Wait.AT_ONCE,
                    "at once",
                    Wait.AT_ONCE,
                    "now",
                    Wait.AT_ONCE,
                    "session",
                    Wait.SESSION,
                    "session-timeout",
                    Wait.SESSION));
    static final Question<String> ELECTION_RULE = new Question<>(
            "what-decides",
            "What decides who is the next controller: first, highest, lowest or zxid?",
            AnswerType.oneOf("highest", "lowest", "first", "zxid"));
    static final Question<Wait> AFTER_KILL = new Question<>(
            "wait-after-kill", "After the kill, when is there another controller: at-once or session?", WAIT);
    static final Question<Wait> AFTER_DELETE = new Question<>(
            "wait-after-delete", "After the deletion by hand, when is there one again: at-once or session?", WAIT);
    static final Question<Long> EPOCH = new Question<>(
            "epoch-grows-by", "By how much is the number in /controller_epoch higher after both?", AnswerType.number());
    static final Question<Integer> NEW_LEADER = new Question<>(
            "new-partition-leader", "Which broker leads the partition that the killed one led?", AnswerType.broker());

    public ControllerElection() {
        super(named("kafka/controller-election")
                .on(new KafkaOnZooKeeper(BROKERS, Ensemble.of(3)), Capability.KILL)
                .given(draw -> draw.word("topic", "trades-"))
                .asks(ELECTION_RULE, AFTER_KILL, AFTER_DELETE, EPOCH, NEW_LEADER)
                .setUp(ControllerElection::setUp)
                .inspect(bench -> new ControllerZnodes(bench).observeWhenSettled()));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, "you-know-who-is-next", "you-foretold-the-waits")
                .shares(3, "deleted-by-hand", "you-foretold-the-leader")
                .shares(2, "controller-was-killed", "another-took-over", "you-foretold-the-epoch")
                .withoutShare("answers-were-sealed-in-time")
                .independent(
                        "deleted-by-hand",
                        "you-know-who-is-next",
                        "you-foretold-the-waits",
                        "you-foretold-the-epoch",
                        "you-foretold-the-leader")
                .predicts("you-know-who-is-next", ELECTION_RULE, "first")
                .predicts("you-foretold-the-waits", AFTER_KILL, Wait.SESSION)
                .predicts("you-foretold-the-waits", AFTER_DELETE, Wait.AT_ONCE)
                .predicts("you-foretold-the-epoch", EPOCH, 2L)
                .predicts(
                        "you-foretold-the-leader",
                        NEW_LEADER,
                        replicas(FIRST_CONTROLLER - 1).get(1)));
    }

    @Override
    public void warm(Bench bench) throws KeeperException, InterruptedException {
        new ControllerZnodes(bench).makeControllerByPausingOthers(FIRST_CONTROLLER);
    }

    private static void setUp(Bench bench) throws KeeperException, ExecutionException, InterruptedException {
        Map<Integer, List<Integer>> replicas = IntStream.range(0, BROKERS)
                .boxed()
                .collect(Collectors.toMap(partition -> partition, ControllerElection::replicas));
        Topics.createOn(bench, bench.given().value("topic"), replicas, Map.of());
        ControllerZnodes znodes = new ControllerZnodes(bench);
        znodes.makeController(FIRST_CONTROLLER);
        znodes.awaitLeaders();
        znodes.watch();
    }

    /** Partition 0 is on brokers 1, 2, 3, partition 1 on 2, 3, 1, and so on. */
    static List<Integer> replicas(int partition) {
        return IntStream.range(0, BROKERS)
                .mapToObj(place -> (partition + place) % BROKERS + 1)
                .toList();
    }

    /** Whether all running brokers watch {@code /controller}. If it is deleted before that, no controller may ever be elected. */
    @Override
    public boolean isAtRest(Bench bench) throws KeeperException, InterruptedException {
        return new ControllerZnodes(bench).isReadyForAnElection();
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        // Advise a reset only if there was a single kill, because a learner who repeats the experiment may still pass.
        boolean isFirstKill = evidence.actions().of(Verb.KILLED).all().size() == 1;
        Verdict inTime = PredictionChecks.deadline(evidence)
                .metBy(evidence, ELECTION_RULE, AFTER_KILL, AFTER_DELETE, EPOCH, NEW_LEADER);
        return Succession.of(history)
                .filter(any -> isFirstKill && inTime instanceof Verdict.Fail)
                .map(
                        any ->
                                "You killed the controller before you had answered all five questions, so that election does not count.");
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return PredictionChecks.deadline(Evidence.of(history)).inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String killed = "controller-was-killed";
        String tookOver = "another-took-over";
        String deleted = "deleted-by-hand";
        return List.of(
                check(killed, "the broker that was the controller was killed", ControllerChecks::wasKilled)
                        .onFailure("The controller's broker was not killed as the task describes.")
                        .onFailure(
                                "nothing was done to any server",
                                "Kill the controller's broker next, once you have answered the questions."),
                check(
                                tookOver,
                                "another broker took over when the dead one's session had ended, one epoch higher",
                                unknownIfDisturbed(ControllerChecks::anotherTookOver))
                        .onFailure("No broker took over in the way that the task describes.")
                        .after(killed),
                check(
                                deleted,
                                "/controller was deleted while its broker lived, and came back one epoch higher",
                                unknownIfDisturbed(ControllerChecks::deletedByHand))
                        .onFailure("No broker has become the controller through your deletion of /controller.")
                        .after(tookOver),
                safety(
                                "controller-is-a-real-one",
                                "/controller is as the controller itself wrote it",
                                unknownIfDisturbed(ControllerChecks::znodeWasWrittenByBroker))
                        .onFailure("The znode /controller is not as a broker wrote it."),
                check(
                        "answers-were-sealed-in-time",
                        "your answers were locked in before the kill",
                        e -> PredictionChecks.deadline(e)
                                .metBy(e, ELECTION_RULE, AFTER_KILL, AFTER_DELETE, EPOCH, NEW_LEADER)),
                check(
                                "you-know-who-is-next",
                                "you know what decides who is next",
                                unknownIfDisturbed(PredictionChecks::rule))
                        .after(tookOver),
                check(
                                "you-foretold-the-waits",
                                "you predicted how long each takes",
                                unknownIfDisturbed(PredictionChecks::waits))
                        .after(deleted),
                check("you-foretold-the-epoch", "you predicted the epoch", unknownIfDisturbed(PredictionChecks::epoch))
                        .after(deleted),
                check(
                                "you-foretold-the-leader",
                                "you predicted who leads the dead broker's partition",
                                unknownIfDisturbed(PredictionChecks::leader))
                        .after(tookOver));
    }

    private static Judge unknownIfDisturbed(Judge judge) {
        return evidence -> ControllerChecks.unlessDisturbed(evidence, judge.verdict(evidence));
    }
}
