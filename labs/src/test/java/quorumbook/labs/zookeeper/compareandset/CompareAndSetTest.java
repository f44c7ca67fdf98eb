package quorumbook.labs.zookeeper.compareandset;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Verdict;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Request;
import quorumbook.labs.history.Waited;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Judging;

/** The judges on histories written by hand. */
class CompareAndSetTest {
    private static final Given GIVEN = new Given(1, Map.of("root", "/counters", "start", "1000", "visits", "20"));
    private static final Instant NOW = Instant.EPOCH;
    private static final String LOSS = "ConnectionLossException";
    private static final int RACED = IncrementScenario.RACERS * IncrementScenario.ROUNDS;

    private final List<Event> events = new ArrayList<>();
    private long operation;
    private int held = 1000;

    private void noted(String name, String value) {
        events.add(new Event.Noted(NOW, name, value));
    }

    private void trial(String number) {
        noted(History.TRIAL, number);
        noted("czxid of RACE", "11");
        noted("czxid of CONTROL", "12");
        noted("czxid of LOSS", "13");
        noted("increment cannot be called", "");
    }

    private void increments(Counter counter, int count, String exception) {
        String path = counter.path(GIVEN, history().noted(History.TRIAL).orElseThrow());
        for (int i = 0; i < count; i++) {
            operation++;
            events.add(new Event.Invoked(
                    NOW,
                    operation,
                    "worker",
                    new Request(Request.What.SET, path, Optional.empty(), Optional.empty(), Map.of())));
            events.add(new Event.Ended(
                    NOW,
                    operation,
                    exception.isEmpty()
                            ? quorumbook.labs.history.Outcome.ok()
                            : IncrementScenario.outcomeOf(exception)));
        }
    }

    private void raced() {
        increments(Counter.RACE, RACED, "");
        noted("how a copy in the race ended", "");
        written(LongStream.rangeClosed(1, RACED).map(by -> 1000 + by));
    }

    private void written(LongStream values) {
        noted("values of RACE", values.mapToObj(Long::toString).collect(Collectors.joining(" ")));
    }

    private void fault(String words) {
        Proof proof = new Proof(NodeId.zk(1), "lost", NOW, List.of("proof"));
        events.add(new Event.Inflicted(NOW, words, List.of(proof)));
        events.add(new Event.Healed(NOW, words, List.of(proof)));
    }

    /** An increment that moved the counter that far until it was over. */
    private void lost(String exception, int by) {
        String path = Counter.LOSS.path(GIVEN, history().noted(History.TRIAL).orElseThrow());
        increments(Counter.LOSS, 1, exception);
        held += by;
        events.add(new Event.TreeSeen(NOW, path, List.of(znode(path, "" + held, 13, 5))));
    }

    /** The first one of the copy that is alone: somebody else is faster twice. */
    private void overtaken(String exception, int by, int writes) {
        increments(Counter.LOSS, 1, exception);
        Event end = events.remove(events.size() - 1);
        noted("somebody else has counted", "1001");
        noted("somebody else has counted", "1002");
        events.add(end);
        held = 1002 + by;
        String path = Counter.LOSS.path(GIVEN, history().noted(History.TRIAL).orElseThrow());
        events.add(new Event.TreeSeen(NOW, path, List.of(znode(path, "" + held, 13, 2 + writes))));
    }

    /** Six of them, of which the second moved the counter that far, and the fifth. */
    private void lost(String exception, int second, int fifth) {
        overtaken("", 1, 1);
        lost(exception, second);
        lost("", 1);
        lost("", 1);
        lost(exception, fifth);
        lost("", 1);
        fault("reply of zk1 to set data lost");
        fault("request to zk1 for set data lost");
        noted("how the copy whose connection was lost ended", "");
    }

    private static Znode znode(String path, String data, long czxid, int version) {
        return new Znode(path, data, czxid, 99, czxid, version, 0, 0, 0);
    }

    private void seen(String race, int raceVersion, int controlMoved, String loss) {
        String trial = history().noted(History.TRIAL).orElseThrow();
        events.add(new Event.TreeSeen(
                NOW,
                "/counters",
                List.of(
                        znode(Counter.RACE.path(GIVEN, trial), race, 11, raceVersion),
                        znode(Counter.CONTROL.path(GIVEN, trial), "" + (1000 + controlMoved), 12, RACED),
                        znode(Counter.LOSS.path(GIVEN, trial), loss, 13, 5))));
    }

    private History history() {
        return new History(GIVEN, events);
    }

    private static String actual(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Fail.class);
        assertThat(((Verdict.Fail) verdict).events())
                .as("the moment where it broke")
                .isNotEmpty()
                .allMatch(index -> index >= 0);
        return ((Verdict.Fail) verdict).actual();
    }

    private static void assertUnknown(Verdict verdict) {
        assertThat(verdict.outcome()).as(verdict.toString()).isEqualTo(Outcome.UNKNOWN);
    }

    private static void assertPass(Verdict verdict) {
        assertThat(verdict.outcome()).as(verdict.toString()).isEqualTo(Outcome.PASS);
    }

    @Test
    void passesWhenEveryIncrementIsCountedOnce() {
        trial("1");
        raced();
        lost(LOSS, 1, 0);
        seen("1100", RACED, 40, "1005");

        for (quorumbook.labs.Check check : new CompareAndSet().checks()) {
            assertPass(check.judge().apply(history()));
        }
    }

    @Test
    void whoNeverReadsTheCounterIsRefusedForWhatIsMissingInIt() {
        trial("1");
        raced();
        lost("", 0);
        seen("1000", 0, 40, "1000");

        assertPass(judged("increment-comes-back", history()));
        assertThat(actual(judged("what-came-back-is-counted", history()))).contains("updates are missing");
    }

    @Test
    void cannotTellHowAnIncrementTakesRivalsThatReadsWhereNobodySeesIt() {
        trial("1");
        raced();
        lost("", 1);

        assertUnknown(judged("increment-comes-back", history()));
    }

    @Test
    void anEmptyHistoryIsNoPass() {
        for (quorumbook.labs.Check check : new CompareAndSet().checks()) {
            assertUnknown(check.judge().apply(history()));
        }
    }

    @Test
    void saysWhyIncrementCannotBeCalled() {
        trial("1");
        noted("increment cannot be called", "cannot find symbol: method increment(String)");

        assertThat(actual(judged("increment-is-there", history()))).contains("cannot find symbol");
    }

    @Test
    void refusesAnIncrementThatThrows() {
        trial("1");
        increments(Counter.RACE, RACED - 1, "");
        increments(Counter.RACE, 1, "BadVersionException");
        noted("how a copy in the race ended", "");

        assertThat(actual(judged("increment-comes-back", history()))).contains("BadVersionException");
    }

    @Test
    void doesNotChargeASilenceOnAStarvedMachine() {
        trial("1");
        silence("how a copy in the race ended", new Waited(20_000, 100, 0, 2));
        assertUnknown(judged("increment-comes-back", history()));

        silence("how the copy whose connection was lost ended", new Waited(20_000, 100, 0, 2));
        assertUnknown(judged("no-lost-reply-is-counted-twice", history()));
        assertUnknown(judged("no-lost-request-is-taken-for-done", history()));
    }

    @Test
    void chargesASilenceOnAMachineWithTimeToSpare() {
        trial("1");
        silence("how a copy in the race ended", new Waited(20_000, 15_000, 0, 2));
        silence("how the copy whose connection was lost ended", new Waited(20_000, 15_000, 0, 2));

        assertThat(actual(judged("increment-comes-back", history()))).contains("did not come back");
        assertThat(actual(judged("no-lost-reply-is-counted-twice", history()))).contains("did not come back");
    }

    private void silence(String name, Waited waited) {
        events.add(new Event.Noted(NOW, name, "did not come back within 20 s", Optional.of(waited)));
    }

    @Test
    void refusesAJvmThatIsGone() {
        trial("1");
        noted("how a copy in the race ended", "its JVM ended by System.exit(0)");

        assertThat(actual(judged("increment-comes-back", history()))).contains("System.exit");
    }

    @Test
    void cannotTellWhenAConnectionWasLostInTheRaceThroughNoFaultOfOurs() {
        trial("1");
        increments(Counter.RACE, RACED - 1, "");
        increments(Counter.RACE, 1, "ConnectionLossException");
        noted("how a copy in the race ended", "");

        assertUnknown(judged("increment-comes-back", history()));
    }

    @Test
    void cannotTellWhenIncrementsAreMissingInOurRecord() {
        trial("1");
        increments(Counter.RACE, RACED - 1, "");
        noted("how a copy in the race ended", "");

        assertUnknown(judged("increment-comes-back", history()));
    }

    @Test
    void cannotTellWhenTheEndOfAnIncrementIsMissingInOurRecord() {
        trial("1");
        raced();
        events.removeIf(event -> event instanceof Event.Ended end && end.operation() == RACED);

        assertUnknown(judged("increment-comes-back", history()));
    }

    @Test
    void seesUpdatesThatWereOverwritten() {
        trial("1");
        raced();
        written(LongStream.range(0, RACED).map(write -> 1001 + write * 6 / 10));
        seen("1060", RACED, 40, "1000");

        assertThat(actual(judged("every-write-builds-on-the-last", history()))).startsWith("40 updates are lost");
    }

    @Test
    void seesALastWriteThatMakesUpForThoseThatWereOverwritten() {
        trial("1");
        raced();
        written(LongStream.concat(LongStream.range(0, RACED - 1).map(write -> 1001 + write / 2), LongStream.of(1100)));
        seen("1100", RACED, 40, "1000");

        assertThat(actual(judged("every-write-builds-on-the-last", history())))
                .contains("only the sum is right")
                .contains("added 50");
    }

    @Test
    void cannotTellWhenTheLogLacksAWrite() {
        trial("1");
        raced();
        written(LongStream.rangeClosed(1, RACED - 1).map(by -> 1000 + by));
        seen("1100", RACED, 40, "1000");

        assertUnknown(judged("every-write-builds-on-the-last", history()));
    }

    @Test
    void seesThatTheCounterBesideItWasWrittenByOthersThanTheLab() {
        trial("1");
        raced();
        seen("1100", RACED, 40, "1000");
        Event.TreeSeen tree = history().last(Event.TreeSeen.class).orElseThrow();
        events.add(new Event.TreeSeen(
                NOW,
                "/counters",
                tree.znodes().stream()
                        .map(each -> each.path().contains("control")
                                ? znode(each.path(), each.data(), each.czxid(), RACED + 1)
                                : each)
                        .toList()));

        assertThat(actual(judged("every-write-builds-on-the-last", history()))).contains("has written it too");
    }

    @Test
    void cannotTellWhenTheJvmsNeverMet() {
        trial("1");
        raced();
        seen("1100", RACED, RACED, "1000");

        assertUnknown(judged("every-write-builds-on-the-last", history()));
    }

    @Test
    void seesThatAnUpdateOfSomebodyElseWasOverwritten() {
        trial("1");
        raced();
        overtaken("", 0, 1);
        seen("1100", RACED, 40, "1002");

        assertPass(judged("increment-comes-back", history()));
        assertThat(actual(judged("every-write-builds-on-the-last", history())))
                .contains("overwrote that client's update");
    }

    /** Two updates of 2 make 4, and yet the counter has moved by 3. */
    @Test
    void seesThatWhatSomebodyElseAddedWasTakenForOne() {
        trial("1");
        raced();
        noted("somebody else adds each time", "2");
        overtaken("", 1, 1);
        seen("1100", RACED, 40, "1003");

        assertThat(actual(judged("every-write-builds-on-the-last", history())))
                .contains("overwrote that client's update");
    }

    @Test
    void seesThatWhoeverIsRefusedTooOftenGivesUpInSilence() {
        trial("1");
        raced();
        overtaken("", 0, 0);
        seen("1100", RACED, 40, "1002");

        assertPass(judged("every-write-builds-on-the-last", history()));
        assertThat(actual(judged("what-came-back-is-counted", history()))).startsWith("it added 0");
    }

    @Test
    void refusesAnIncrementThatThrowsWhenOthersAreFasterTooOften() {
        trial("1");
        raced();
        overtaken("IllegalStateException", 0, 0);

        assertThat(actual(judged("increment-comes-back", history())))
                .contains("IllegalStateException")
                .contains("2 times");
    }

    @Test
    void refusesAnIncrementThatNeverEndsWhenOthersAreFaster() {
        trial("1");
        raced();
        increments(Counter.LOSS, 1, "");
        events.remove(events.size() - 1);
        assertUnknown(judged("increment-comes-back", history()));

        noted("how the copy whose connection was lost ended", "did not come back within 20 s");
        assertThat(actual(judged("increment-comes-back", history()))).contains("did not come back");
    }

    @Test
    void cannotTellWhenNobodyWasFaster() {
        trial("1");
        raced();
        lost("", 1);
        assertUnknown(judged("increment-comes-back", history()));
    }

    @Test
    void cannotTellWhenTheConnectionWasLostWhileOthersWereFaster() {
        trial("1");
        raced();
        overtaken(LOSS, 0, 0);
        assertUnknown(judged("increment-comes-back", history()));
    }

    @Test
    void seesACounterThatWasMadeAnew() {
        trial("1");
        raced();
        events.add(new Event.TreeSeen(NOW, "/counters", List.of(znode("/counters/race-1", "1100", 77, RACED))));

        assertThat(actual(judged("every-write-builds-on-the-last", history()))).contains("created again");
    }

    @Test
    void seesACounterThatIsNoNumber() {
        trial("1");
        raced();
        seen("many", RACED, 40, "1000");

        assertThat(actual(judged("every-write-builds-on-the-last", history()))).contains("many");
    }

    @Test
    void seesIncrementsThatWereDropped() {
        trial("1");
        raced();
        seen("1070", 70, 40, "1000");

        assertThat(actual(judged("what-came-back-is-counted", history()))).startsWith("30 updates are missing");
    }

    @Test
    void seesIncrementsThatWereMadeTwice() {
        trial("1");
        raced();
        seen("1103", 103, 40, "1000");

        assertThat(actual(judged("what-came-back-is-counted", history()))).contains("grew by 3 more");
    }

    @Test
    void seesAWriteThatWasMadeAgainAfterItsReplyWasLost() {
        trial("1");
        raced();
        lost("", 2, 1);
        seen("1100", RACED, 40, "1007");

        assertThat(actual(judged("no-lost-reply-is-counted-twice", history()))).startsWith("it added 2");
        assertPass(judged("no-lost-request-is-taken-for-done", history()));
    }

    @Test
    void seesOneThatIsCountedTwiceAlsoWhenAnotherIsNotCounted() {
        trial("1");
        raced();
        lost("", 2, 0);
        seen("1100", RACED, 40, "1006");

        assertThat(actual(judged("no-lost-reply-is-counted-twice", history()))).startsWith("it added 2");
        assertThat(actual(judged("no-lost-request-is-taken-for-done", history())))
                .startsWith("it added 0");
    }

    @Test
    void whatALostConnectionLeftOpenMayOrMayNotBeCounted() {
        for (int counted = 0; counted <= 1; counted++) {
            events.clear();
            trial("1");
            raced();
            lost(LOSS, 1, counted);
            seen("1100", RACED, 40, "100" + (5 + counted));

            assertPass(judged("no-lost-reply-is-counted-twice", history()));
            assertPass(judged("no-lost-request-is-taken-for-done", history()));
        }
    }

    @Test
    void whatWasRefusedIsNotCounted() {
        trial("1");
        raced();
        lost("BadVersionException", 1, 0);
        seen("1100", RACED, 40, "1005");

        assertThat(actual(judged("no-lost-reply-is-counted-twice", history()))).startsWith("it added 1");
    }

    @Test
    void seesALostRequestThatWasTakenForDone() {
        trial("1");
        raced();
        lost("", 1, 0);
        seen("1100", RACED, 40, "1005");

        assertThat(actual(judged("no-lost-request-is-taken-for-done", history())))
                .startsWith("it added 0");
        assertPass(judged("no-lost-reply-is-counted-twice", history()));
    }

    @Test
    void cannotTellWhenNobodyLookedAfterAnIncrement() {
        trial("1");
        raced();
        lost(LOSS, 1, 0);
        events.remove(history().all(Event.TreeSeen.class).get(3));
        seen("1100", RACED, 40, "1005");

        assertUnknown(judged("no-lost-reply-is-counted-twice", history()));
        assertUnknown(judged("no-lost-request-is-taken-for-done", history()));
    }

    @Test
    void cannotTellWhenNoReplyWasLost() {
        trial("1");
        raced();
        increments(Counter.LOSS, IncrementScenario.CALLS_UNDER_FAULTS, "");
        events.add(new Event.Unproved(NOW, "reply of zk1 to set data lost", "nobody asked"));
        fault("request to zk1 for set data lost");
        noted("how the copy whose connection was lost ended", "");
        seen("1100", RACED, 40, "1006");

        assertUnknown(judged("no-lost-reply-is-counted-twice", history()));
    }

    /** Whoever did not write while the connection was lost took nothing for done. */
    @Test
    void cannotTellWhenNoWriteWasLost() {
        trial("1");
        raced();
        increments(Counter.LOSS, IncrementScenario.CALLS_UNDER_FAULTS, "");
        fault("reply of zk1 to set data lost");
        events.add(new Event.Unproved(NOW, "request to zk1 for set data lost", "nobody asked"));
        fault("request to zk1 for get data lost");
        noted("how the copy whose connection was lost ended", "");
        seen("1100", RACED, 40, "1006");

        assertUnknown(judged("no-lost-request-is-taken-for-done", history()));
    }

    @Test
    void cannotTellByTheFaultsOfAnEarlierTrial() {
        trial("1");
        raced();
        lost(LOSS, 1, 0);
        seen("1100", RACED, 40, "1005");
        trial("2");
        raced();
        overtaken("", 1, 1);
        seen("1100", RACED, 40, "1000");

        assertPass(judged("what-came-back-is-counted", history()));
        assertUnknown(judged("no-lost-reply-is-counted-twice", history()));
        assertUnknown(judged("no-lost-request-is-taken-for-done", history()));
    }

    @Test
    void refusesAnIncrementThatNeverComesBackAfterALoss() {
        trial("1");
        raced();
        noted("how the copy whose connection was lost ended", "did not come back within 20 s");
        seen("1100", RACED, 40, "1005");

        assertThat(actual(judged("no-lost-reply-is-counted-twice", history()))).contains("did not come back");
    }

    private static Verdict judged(String check, History history) {
        return Judging.verdict(new CompareAndSet(), check, history);
    }
}
