package quorumbook.labs.kafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Recorder;
import quorumbook.labs.history.Waited;
import quorumbook.labs.program.NotRunnableException;

/**
 * A trial: the learner's program sends while nothing is wrong; then the leader dies in round after round, until one of them
 * has lost what was acknowledged.
 */
final class AcksStory {
    static final int COPIES = 3;
    static final int MANY = 1000;
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    /** In which every broker has heard of a topic, and of its settings. */
    private static final Duration PROPAGATION = Duration.ofSeconds(2);

    /** What the values of each try in peace begin with; "b" and "c" are those of the rounds. */
    private static final List<String> TRIES = List.of("a-", "d-");

    private final Bench bench;
    private final Recorder recorder;
    private final String topic;
    private final String trial;

    AcksStory(Bench bench) {
        this.bench = bench;
        this.recorder = bench.journal();
        this.topic = bench.given().value(Acks.TOPIC);
        this.trial = Integer.toString(bench.history().timesNoted(History.TRIAL));
    }

    void tell() throws Exception {
        Leadership leadership = new Leadership(bench);
        leadership.requireEveryBroker();
        note(History.TRIAL, trial);
        TopicSight sight = look();
        if (!sight.isAsWanted()) {
            // An experiment on another one would show something else.
            return;
        }
        leadership.awaitInSync(List.of(topic));
        Map<TopicPartition, Long> begins = TopicLook.ends(bench.admin(), sight.topic());
        bench.programs().expect(COPIES);
        try {
            if (sendsInPeace()) {
                leadersDie(begins);
            }
        } catch (NotRunnableException e) {
            note(AcksJudge.NOT_RUNNABLE, String.valueOf(e.getMessage()));
        }
    }

    private record TopicSight(Event.TopicSeen topic, Optional<String> minimum) {
        boolean isAsWanted() {
            return minimum.filter(found -> AcksJudge.isAsWanted(topic, found)).isPresent();
        }
    }

    /** The broker that is asked may hear later of the topic and its settings than the one that was told to make them. */
    private TopicSight look() throws Exception {
        Eventually.Sight<TopicSight> sight = Eventually.look(PROPAGATION, this::lookOnce, TopicSight::isAsWanted);
        if (sight.failure().isPresent()) {
            throw sight.failure().get();
        }
        Event.TopicSeen seen = sight.value().topic();
        recorder.note(at -> new Event.TopicSeen(at, seen.topic(), seen.id(), seen.partitions()));
        sight.value().minimum().ifPresent(minimum -> note(AcksJudge.MINIMUM, minimum));
        return sight.value();
    }

    private TopicSight lookOnce() throws ExecutionException, InterruptedException {
        Event.TopicSeen seen = TopicLook.topic(bench.admin(), topic, bench.clock());
        return new TopicSight(
                seen,
                seen.partitions().isEmpty() ? Optional.empty() : Optional.of(TopicLook.minimum(bench.admin(), topic)));
    }

    /**
     * A machine that stands still for three seconds costs a right program some of its records: its producer gives them up.
     * Who reports too few by mistake does so each time. So whoever came to an end may try once more.
     */
    private boolean sendsInPeace() throws NotRunnableException, InterruptedException {
        bench.phase("your program sends in peace");
        for (String stem : TRIES) {
            try (AcksCopy copy = new AcksCopy("sender 1", topic, trial + stem, MANY, recorder)) {
                boolean all = sendInPeace(copy) == MANY;
                if (all || copy.end().isEmpty()) {
                    return all;
                }
            }
        }
        return false;
    }

    /** Returns how many were acknowledged. */
    private int sendInPeace(AcksCopy copy) throws NotRunnableException, InterruptedException {
        Patience patience = bench.patience();
        copy.start(bench);
        copy.awaitEnd(patience, PATIENCE);
        note(AcksJudge.END_IN_PEACE, copy.end().orElse("has not ended in time"));
        int acknowledged = copy.acknowledged();
        // A producer that gives a record up after three seconds counts on a machine that lets the brokers answer.
        Optional<Waited> inVain = acknowledged == MANY ? Optional.empty() : Optional.of(patience.waited());
        recorder.note(at -> new Event.Noted(at, AcksJudge.IN_PEACE, Integer.toString(acknowledged), inVain));
        return acknowledged;
    }

    private void leadersDie(Map<TopicPartition, Long> begins) throws Exception {
        int bites = 0;
        for (int round = 1; bites < AcksRound.ROUNDS && round - 1 - bites <= AcksRound.MOST_IDLE; round++) {
            bench.phase("round " + round + ", the leader dies");
            note(AcksRound.ROUND, Integer.toString(round));
            // What little room shows is shown only by a round that bites.
            new DyingLeader(bench, topic, trial, round, bites == 0).run();
            noteLog(begins);
            Optional<AcksRound> told = AcksRound.of(AcksJudge.ofLastTrial(bench.history()), round);
            if (told.filter(AcksStory::isInOrder).isEmpty()) {
                return;
            }
            bites += told.filter(each -> each.bit(trial)).isPresent() ? 1 : 0;
        }
    }

    /** After any other the next one would show nothing new. */
    private static boolean isInOrder(AcksRound round) {
        return round.judge() instanceof Judgement.Holds
                && AcksFates.mistake(round.within(), round.within()).isEmpty();
    }

    private Map<TopicPartition, Long> ends() throws ExecutionException, InterruptedException {
        return TopicLook.ends(bench.admin(), TopicLook.topic(bench.admin(), topic, bench.clock()));
    }

    /** What the trial has put there, without keys, which are nobody's business here. */
    private void noteLog(Map<TopicPartition, Long> begins) throws ExecutionException, InterruptedException {
        List<Event.LogEntry> entries = TopicLook.logFrom(begins, bench.cluster().bootstrapServers(), ends()).stream()
                .map(entry -> new Event.LogEntry(entry.partition(), entry.offset(), Optional.empty(), entry.value()))
                .toList();
        recorder.note(at -> new Event.LogSeen(at, topic, entries));
    }

    private void note(String name, String value) {
        recorder.note(at -> new Event.Noted(at, name, value));
    }
}
