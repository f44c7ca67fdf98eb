package quorumbook.labs.kafka.acks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Request;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Judging;

/** Trials told by hand. */
class AcksTest {
    private static final Lost NONE = new Lost(0, 100, 100, 0);
    private static final Lost IDLE = new Lost(0, 0, 0, 0);

    private final Acks lab = new Acks();
    private final String topic = lab.given(1).value("topic");
    private final List<Event> events = new ArrayList<>();
    private long operation;

    @Test
    void acceptsAWholeTrial() {
        answers("yes", "yes", "no");
        whole(NONE);

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void judgesTheLastTrialOnItsOwn() {
        answers("yes", "yes", "no");
        begins();
        round(1, new Lost(7, 100, 100, 0));
        whole(NONE);

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void cannotTellWithoutATrial() {
        assertThat(verdicts()).allMatch(Verdict.Unknown.class::isInstance);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void refusesRecordsThatWereReportedAndAreNotThereAfterAnyRound(int last) {
        begins();
        IntStream.range(1, last).forEach(round -> round(round, NONE));
        round(last, new Lost(3, 100, 100, 0));

        Verdict.Fail fail = fail(h -> judged("no-acknowledged-record-is-lost", h));
        assertThat(fail.actual())
                .startsWith("In round " + last + ",")
                .endsWith("The new leader lacks 3 of the reported records");
        assertThat(fail.events()).contains(lastLookAt(topic));
    }

    @Test
    void countsTheReportsBeforeAndAfterTheKill() {
        begins();
        note("round", "1");
        send(topic, 5);
        Proof kill = new Proof(NodeId.kafka(1), Verb.KILLED.id(), now(), List.of("the process is gone"));
        events.add(new Event.Inflicted(now(), "kafka1 crashed", List.of(kill)));
        send(topic, 2);
        read(topic, AcksScript.RECORDS_WITHOUT_FAULTS);

        assertThat(fail(h -> judged("no-acknowledged-record-is-lost", h)).actual())
                .containsSubsequence(
                        "paused both followers", "reported 5 of", "killed the leader", "2 more", "lacks 7 of");
    }

    /** It had survived the first two deaths. */
    @Test
    void refusesWhatIsLostLongAfterItWasAcknowledged() {
        begins();
        round(1, NONE);
        round(2, NONE);
        round(3, new Lost(1, 100, 100, 0));

        assertThat(fail(h -> judged("no-acknowledged-record-is-lost", h)).actual())
                .startsWith("In round 3,");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void cannotTellUntilTheLeaderHasDiedOftenEnough(int rounds) {
        begins();
        IntStream.rangeClosed(1, rounds).forEach(round -> round(round, NONE));

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void cannotTellOfARoundAfterWhichNobodyReadTheTopic() {
        whole(NONE);
        events.remove(lastLookAt(topic));

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void takesSilenceForNoProofThatNothingIsLost() {
        answers("yes", "yes", "no");
        whole(NONE);
        note("silent after the leader's death", "for 30 s");

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void refusesWhatIsLostWhoeverIsSilentBesides() {
        begins();
        round(1, new Lost(3, 100, 100, 0));
        note("silent after the leader's death", "for 30 s");

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Fail.class);
    }

    /** Sender 1 has reported 300 in that round, the other one none. */
    @ParameterizedTest
    @CsvSource({
        "sender 1, 300, 300, true",
        "sender 1, 300, 301, false",
        "sender 1, 299, 299, false",
        "sender 2, 300, 0, true",
        "sender 2, 300, 1, false"
    })
    void comparesReportsWithWhatProducersTold(String sender, int told, int acknowledged, boolean right) {
        whole(NONE);
        note("fates", sender + ": 300 records, " + told + " told, " + acknowledged + " acknowledged");

        Verdict verdict = judged("no-acknowledged-record-is-lost", history());
        assertThat(verdict).isInstanceOf(right ? Verdict.Pass.class : Verdict.Fail.class);
        if (verdict instanceof Verdict.Fail fail) {
            assertThat(fail.events()).containsExactly(events.size() - 1);
        }
    }

    @Test
    void aRoundOnAStarvedMachineDoesNotCount() {
        begins();
        round(1, NONE);
        round(2, NONE);
        events.add(Round.SENDING.event(Instant.EPOCH, "over", Optional.of(new Waited(6_000, 100, 0, 2))));

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void cannotTellWhenARoundLostNothingAndNoOtherCameForIt(int idle) {
        begins();
        IntStream.rangeClosed(1, Round.EFFECTIVE_ROUNDS_NEEDED)
                .forEach(round -> round(round, round == idle ? IDLE : NONE));

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void countsOnlyRoundsThatTookSomething(int idle) {
        answers("yes", "yes", "no");
        begins();
        IntStream.rangeClosed(1, Round.EFFECTIVE_ROUNDS_NEEDED + 1)
                .forEach(round -> round(round, round == idle ? IDLE : NONE));

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void cannotTellWhenNoRoundLostAnything() {
        answers("yes", "yes", "no");
        whole(IDLE);

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("you-foretold-the-losses", history())).isInstanceOf(Verdict.Unknown.class);
    }

    /** What a paused follower had asked for is delivered to it when it wakes. */
    @Test
    void cannotTellWhenTheUnacknowledgedOnesSurvived() {
        answers("yes", "yes", "no");
        whole(new Lost(0, 0, 100, 0));

        assertThat(judged("you-foretold-the-losses", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void cannotTellWhenNothingProvesAFault() {
        answers("yes", "yes", "no");
        whole(NONE);
        events.add(new Event.Unproved(now(), "kafka2 paused", "it answered"));

        assertThat(judged("no-acknowledged-record-is-lost", history())).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("you-foretold-the-losses", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void cannotTellWhenNobodyReadWhatAcksAllKept() {
        answers("yes", "yes", "no");
        whole(NONE);
        events.remove(lastLookAt(ReferenceProducers.topic("all", "0", Round.EFFECTIVE_ROUNDS_NEEDED)));

        assertThat(judged("you-foretold-the-losses", history())).isInstanceOf(Verdict.Unknown.class);
    }

    /** Whose records were lost in the first round has seen what each acks loses. */
    @Test
    void comparesTheAnswersAfterOneRoundToo() {
        answers("yes", "yes", "no");
        begins();
        round(1, new Lost(3, 100, 100, 0));

        assertThat(judged("you-foretold-the-losses", history())).isInstanceOf(Verdict.Pass.class);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 1", "1, 1, 2", "1, 3, 1", "1, 3, 3", "2, 3, 2"})
    void refusesAnotherTopic(int partitions, int replicas, String minimum) {
        note(History.TRIAL, "0");
        seen(partitions, replicas);
        note("min.insync.replicas", minimum);

        assertThat(judged("topic-keeps-three-copies", history())).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void refusesWhatCannotBeCalled() {
        note(History.TRIAL, "0");
        note("not runnable", "there is no method send");

        assertThat(fail(h -> judged("records-are-acknowledged", h)).actual()).isEqualTo("there is no method send");
    }

    @Test
    void refusesTooFewReports() {
        note(History.TRIAL, "0");
        note("strange report", "acknowledged all of them");
        note("acknowledged in peace", "999");
        note("end in peace", "returned");

        assertThat(fail(h -> judged("records-are-acknowledged", h)).actual())
                .isEqualTo("999 were reported, and send returned; it also reported: acknowledged all of them");
    }

    /** A producer gives up records that brokers could not answer for. */
    @Test
    void chargesNobodyWithTooFewReportsOnAStarvedMachine() {
        note(History.TRIAL, "0");
        note("end in peace", "returned");
        Waited starved = new Waited(4_000, 100, 200, 2);
        events.add(new Event.Noted(now(), "acknowledged in peace", "441", Optional.of(starved)));

        assertThat(judged("records-are-acknowledged", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @CsvSource({
        "no, yes, no, acks=0",
        "yes, no, no, acks=1",
        "yes, yes, yes, acks=all",
        "yes, maybe, no, your answer is [maybe]"
    })
    void comparesTheAnswersWithWhatHappened(String zero, String one, String all, String said) {
        answers(zero, one, all);
        whole(NONE);

        Verdict.Fail fail = fail(h -> judged("you-foretold-the-losses", h));
        assertThat(fail.actual()).contains(said);
        assertThat(fail.events())
                .singleElement()
                .satisfies(index -> assertThat(history().events().get(index)).isInstanceOf(Event.Predicted.class));
    }

    @Test
    void asksForTheAnswerThatIsMissing() {
        whole(NONE);

        assertThat(fail(h -> judged("you-foretold-the-losses", h)).see()).isEqualTo("/predict acks-0 <answer>");
    }

    private void answers(String zero, String one, String all) {
        List.of("acks-0=" + zero, "acks-1=" + one, "acks-all=" + all).forEach(answer -> {
            String[] words = answer.split("=");
            events.add(new Event.Predicted(now(), words[0], words[1], Map.of()));
        });
    }

    /** So many of 1000 records of the learner's are lost in a round, and of 100 of ours with each acks. */
    private record Lost(int ofTheLearners, int withZero, int withOne, int withAll) {}

    private void whole(Lost inEachRound) {
        begins();
        IntStream.rangeClosed(1, Round.EFFECTIVE_ROUNDS_NEEDED).forEach(round -> round(round, inEachRound));
    }

    private void begins() {
        note(History.TRIAL, "0");
        seen(1, 3);
        note("min.insync.replicas", "2");
        send(topic, AcksScript.RECORDS_WITHOUT_FAULTS);
        note("acknowledged in peace", "1000");
        note("end in peace", "returned");
    }

    private void round(int number, Lost lost) {
        note("round", Integer.toString(number));
        sendAndRead(ReferenceProducers.topic("0", "0", number), lost.withZero());
        sendAndRead(ReferenceProducers.topic("1", "0", number), lost.withOne());
        sendAndRead(ReferenceProducers.topic("all", "0", number), lost.withAll());
        read(topic, AcksScript.RECORDS_WITHOUT_FAULTS - lost.ofTheLearners());
    }

    private void sendAndRead(String where, int lost) {
        send(where, 100);
        read(where, 100 - lost);
    }

    private void send(String where, int count) {
        for (int number = 0; number < count; number++) {
            operation++;
            Request send =
                    new Request(Request.What.SEND, where, Optional.empty(), Optional.of("0-" + number), Map.of());
            events.add(new Event.Invoked(now(), operation, "sender 1", send));
            events.add(new Event.Ended(now(), operation, Outcome.ok()));
        }
    }

    private void read(String where, int count) {
        List<Event.LogEntry> entries = IntStream.range(0, count)
                .mapToObj(number -> new Event.LogEntry(0, number, Optional.empty(), "0-" + number))
                .toList();
        events.add(new Event.LogSeen(now(), where, entries));
    }

    private int lastLookAt(String where) {
        return IntStream.range(0, events.size())
                .filter(index -> events.get(index) instanceof Event.LogSeen log
                        && log.topic().equals(where))
                .max()
                .orElseThrow();
    }

    private void seen(int partitions, int replicas) {
        List<Event.Partition> all = IntStream.range(0, partitions)
                .mapToObj(number -> new Event.Partition(number, replicas))
                .toList();
        events.add(new Event.TopicSeen(now(), topic, partitions == 0 ? "" : "id", all));
    }

    private void note(String name, String value) {
        events.add(new Event.Noted(now(), name, value));
    }

    private Instant now() {
        return Instant.EPOCH.plusMillis(events.size());
    }

    private History history() {
        return new History(lab.given(1), events);
    }

    private List<Verdict> verdicts() {
        return lab.checks().stream()
                .map(Check::judge)
                .map(judge -> judge.apply(history()))
                .toList();
    }

    private Verdict.Fail fail(Function<History, Verdict> judge) {
        Verdict verdict = judge.apply(history());
        assertThat(verdict).isInstanceOf(Verdict.Fail.class);
        return (Verdict.Fail) verdict;
    }

    private static Verdict judged(String check, History history) {
        return Judging.verdict(new Acks(), check, history);
    }
}
