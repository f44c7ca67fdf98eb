package quorumbook.labs.zookeeper.laterelection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Znode;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.zookeeper.ElectionStory;

class LaterElectionTest {
    private static final long SEVEN = 0x100000007L;
    private static final long EIGHT = 0x100000008L;
    private static final String SITUATION = "looking looking down down down";

    private final LaterElection lab = new LaterElection();
    private final Given given = lab.given(1);

    @Test
    void acceptsTheWholeExperiment() {
        History history = whole().history();

        assertThat(lab.checks())
                .allSatisfy(check ->
                        assertThat(check.judge().apply(history)).as(check.id()).isInstanceOf(Verdict.Pass.class));
    }

    @ParameterizedTest
    @CsvSource({"epoch,EPOCH", "zxid,ZXID", "sid,SID", "myid,SID", "id,SID", " SID ,SID"})
    void readsWhatDecides(String answer, LaterElection.Decider decider) {
        assertThat(LaterElection.ONE_OR_TWO.type().parse(new LaterElection().given(1), answer))
                .hasValue(decider);
    }

    @Test
    void refusesTheUntouchedLab() {
        History history =
                new ElectionStory(given).seen("down down down down down").history();

        assertThat(judged("third-server-led-before", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("two-missed-one-transaction", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("answers-were-sealed-in-time", history)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void cannotTellWithoutALook() {
        History history = whole().without(event -> event instanceof Event.Observed
                        || event instanceof Event.TreeSeen
                        || event instanceof Event.Noted)
                .history();

        assertThat(judged("two-missed-one-transaction", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("third-and-fifth-are-down", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("second-server-leads", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("last-write-survived", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void anotherLeaderBeforeIsAnotherExperiment() {
        History history = whole().without(
                        event -> event instanceof Event.Led led && led.server().equals(NodeId.zk(3)))
                .led(5, 1)
                .history();

        assertThat(fail(judged("third-server-led-before", history)).actual()).contains("zk5 led in epoch 1");
    }

    @ParameterizedTest
    @CsvSource({
        "0x100000008, 0x100000007, zk4 (1; 0x100000008; 4); zk5 (1; 0x100000007; 5) 1 behind",
        "0x100000008, 0x100000008, no server has missed anything",
        "0x100000006, 0x100000007, zk4 (1; 0x100000006; 4) 2 behind",
        "0x100000007, 0x100000009, zk5 (1; 0x100000009; 5) differs from that of zk1",
    })
    void otherZxidsAreAnotherSituation(String fourth, String fifth, String said) {
        History history = whole().without(event ->
                        event instanceof Event.Voted vote && vote.server().equals(NodeId.zk(4))
                                || event instanceof Event.Noted noted
                                        && noted.name().equals("last zxid on the disk of " + NodeId.zk(5)))
                .voted(4, 1, Long.decode(fourth))
                .noted("last zxid on the disk of " + NodeId.zk(5), fifth)
                .history();

        assertThat(fail(judged("two-missed-one-transaction", history)).actual()).contains(said.replace(';', ','));
    }

    @ParameterizedTest
    @CsvSource({"0x100000007, UNKNOWN", "0x100000006, FAIL"})
    void aSessionThatExpiredMeanwhileIsNotChargedToAnybody(String expiry, Verdict.Outcome outcome) {
        History history = whole().without(event -> event instanceof Event.Noted noted
                        && noted.name().equals("last zxid on the disk of " + NodeId.zk(5)))
                .noted("last zxid on the disk of " + NodeId.zk(5), "0x100000006")
                .noted("last expiry on the disk of zk3", expiry)
                .history();

        assertThat(judged("two-missed-one-transaction", history).outcome()).isEqualTo(outcome);
    }

    @Test
    void aServerThatNeverJoinedIsNamed() {
        History other = whole().without(event ->
                        event instanceof Event.Noted noted && noted.name().equals("epoch of " + NodeId.zk(5)))
                .noted("epoch of " + NodeId.zk(5), "0")
                .history();

        assertThat(fail(judged("two-missed-one-transaction", other)).actual()).contains("no data from any leader: zk5");
    }

    @Test
    void onlyTheFirstVoteOfAnElectionCounts() {
        History history = whole().voted(4, 1, EIGHT).history();

        assertThat(judged("two-missed-one-transaction", history)).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void aVoteBeforeTheServerWasInStepAgainDoesNotCount() {
        History history = whole().without(event ->
                        event instanceof Event.Voted vote && vote.server().equals(NodeId.zk(4)))
                .voted(4, 1, SEVEN)
                .joined(4, 1)
                .voted(4, 1, EIGHT)
                .history();

        assertThat(fail(judged("two-missed-one-transaction", history)).actual())
                .contains("zk4 (1, 0x100000008, 4), zk5");
    }

    /** What zk1 and zk2 say of themselves after hours in which they looked for a leader: zk1 votes for zk2 only. */
    private ElectionStory afterALongPause() {
        return whole().without(event ->
                        event instanceof Event.Voted vote && vote.server().equals(NodeId.zk(1))
                                || event instanceof Event.Noted noted
                                        && List.of("epoch joined by " + NodeId.zk(1), "epoch joined by " + NodeId.zk(2))
                                                .contains(noted.name())
                                        && noted.value().equals("1"))
                .without(event ->
                        event instanceof Event.Voted vote && vote.server().equals(NodeId.zk(2)) && vote.epoch() == 0)
                .noted("server log cut of " + NodeId.zk(1), "true")
                .noted("server log cut of " + NodeId.zk(2), "true");
    }

    @Test
    void afterALongPauseTheNextLeaderTellsWhatItsFollowerHad() {
        History history = afterALongPause()
                .noted("zxid that the leader found on " + NodeId.zk(1), "0x100000008")
                .noted("zxid that the leader found on " + NodeId.zk(1), "0x200000001")
                .history();

        assertThat(lab.checks())
                .allSatisfy(check ->
                        assertThat(check.judge().apply(history)).as(check.id()).isInstanceOf(Verdict.Pass.class));
    }

    @Test
    void whatNoServerLogTellsAnyMoreIsNotChargedToAnybody() {
        assertThat(judged("two-missed-one-transaction", afterALongPause().history()))
                .isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void aLongPauseDoesNotExcuseOtherTransactions() {
        History history = afterALongPause()
                .noted("zxid that the leader found on " + NodeId.zk(1), "0x100000009")
                .history();

        assertThat(fail(judged("two-missed-one-transaction", history)).actual()).contains("zk1 (1, 0x100000009, 1)");
    }

    @Test
    void aCutLogThatStillShowsTheLastLeaderHasLostNothing() {
        History history =
                whole().noted("server log cut of " + NodeId.zk(1), "true").history();

        assertThat(judged("two-missed-one-transaction", history)).isInstanceOf(Verdict.Pass.class);
    }

    @ParameterizedTest
    @CsvSource({
        "follower leader down follower paused, zk5 is there: paused",
        "follower leader paused follower down, zk3"
    })
    void aPausedServerIsNotDown(String now, String said) {
        History history = whole().seen(now).history();

        assertThat(fail(judged("third-and-fifth-are-down", history)).actual()).contains(said);
    }

    @Test
    void nobodyLeadsWithoutAMajority() {
        History history = whole().seen("looking looking down down down").history();

        assertThat(fail(judged("second-server-leads", history)).actual())
                .isEqualTo("zk1 looking, zk2 looking, zk4 down");
    }

    @Test
    void moreThanOneElectionIsNotChargedToAnybody() {
        History history = whole().without(event ->
                        event instanceof Event.Noted noted && noted.name().equals("epoch of " + NodeId.zk(2)))
                .noted("epoch of " + NodeId.zk(2), "3")
                .history();

        assertThat(judged("second-server-leads", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void aLeaderThatNobodyAskedForIsNotChargedToAnybody() {
        History history =
                whole().led(4, 3).seen("follower follower down leader down").history();

        assertThat(judged("second-server-leads", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void aLeaderBeforeTheThirdIsTheLearnersDoing() {
        History history = whole().without(event -> event instanceof Event.Led)
                .led(5, 1)
                .led(3, 2)
                .led(4, 3)
                .seen("follower follower down leader down")
                .history();

        assertThat(judged("second-server-leads", history)).isInstanceOf(Verdict.Fail.class);
    }

    @ParameterizedTest
    @CsvSource({
        "2, 0x100000005, 0x200000001, 1",
        "2, 0x100000005, 0x200000002, 2",
        "2, 0x200000001, 0x200000002, 1",
        "1, 0x100000005, 0x200000001, -1",
        "2, 0x200000001, 0x100000005, -1",
    })
    void whoJoinedALeaderLacksWhatWasWrittenSince(long epoch, String zxid, String best, long lacks) {
        ElectionStanding fourth = new ElectionStanding(NodeId.zk(4), epoch, Zxid.of(Long.decode(zxid)));
        ElectionStanding first = new ElectionStanding(NodeId.zk(1), 2, Zxid.of(Long.decode(best)));

        assertThat(fourth.transactionsBehind(first)).isEqualTo(lacks);
    }

    @Test
    void aLeaderThatTheLearnerCausedIs() {
        History history = whole().done("restarted", 2)
                .led(4, 3)
                .seen("follower follower down leader down")
                .history();

        assertThat(judged("second-server-leads", history)).isInstanceOf(Verdict.Fail.class);
    }

    @ParameterizedTest
    @CsvSource({"other, 0x100000008", "$news, 0x100000007"})
    void anotherWriteIsNotTheOneThatWasMissed(String data, String zxid) {
        History history =
                whole().event(onFourth(given.fill(data), Long.decode(zxid))).history();

        assertThat(judged("last-write-survived", history)).isInstanceOf(Verdict.Fail.class);
    }

    @ParameterizedTest
    @CsvSource({
        "0x100000008 $news, 0x200000002, PASS",
        "0x100000008 another, 0x200000002, FAIL",
        "0x100000007 $news, 0x200000002, FAIL",
        "0x100000008 $news, 0x100000007, FAIL",
    })
    void whoWritesUnderTheNewLeaderHasNotLostTheNews(String written, String zxid, Verdict.Outcome outcome) {
        History history = whole().noted("last write of the ledger on the disk of zk3", given.fill(written))
                .event(onFourth("it-works-again", Long.decode(zxid)))
                .history();

        assertThat(judged("last-write-survived", history).outcome()).isEqualTo(outcome);
    }

    @Test
    void anAnswerAfterTheVoteIsRefused() {
        History history = whole().without(event -> event instanceof Event.Predicted)
                .sealed("next-leader", "2", SITUATION)
                .history();

        assertThat(fail(judged("answers-were-sealed-in-time", history)).actual())
                .contains("after that");
    }

    @ParameterizedTest
    @CsvSource({"1, PASS", "2, FAIL"})
    void startingTheThirdAgainDoesNotMakeAnAnswerEarly(long epoch, Verdict.Outcome outcome) {
        History history = whole().without(event -> event instanceof Event.Predicted)
                .done("started", 3)
                .done("killed", 3)
                .sealedIn(epoch, "next-leader", "2")
                .sealedIn(epoch, "between-2-and-4", "zxid")
                .sealedIn(epoch, "between-1-and-2", "sid")
                .history();

        assertThat(judged("answers-were-sealed-in-time", history).outcome()).isEqualTo(outcome);
    }

    @Test
    void aLateAnswerDoesNotReplaceTheOneBefore() {
        History history = answered("4", "zxid", "sid")
                .sealed("next-leader", "2", SITUATION)
                .history();

        assertThat(judged("answers-were-sealed-in-time", history)).isInstanceOf(Verdict.Pass.class);
        assertThat(fail(judged("you-foretold-the-leader", history)).expected()).contains("next-leader: 4");
    }

    @ParameterizedTest
    @CsvSource({"4", "1", "3", "5", "none", "who knows"})
    void anotherLeaderIsRefused(String answer) {
        History history = answered(answer, "zxid", "sid").history();

        assertThat(judged("you-foretold-the-leader", history)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void aWrongLeaderIsExplainedWithTheVotes() {
        History history = answered("4", "zxid", "sid").history();

        assertThat(fail(judged("you-foretold-the-leader", history)).actual())
                .contains("zk1 (1, 0x100000008, 1), zk2 (1, 0x100000008, 2), zk4 (1, 0x100000007, 4)");
    }

    @ParameterizedTest
    @CsvSource({"sid", "epoch", "luck"})
    void anotherReasonAgainstTheFourthIsRefused(String answer) {
        History history = answered("2", answer, "sid").history();

        assertThat(judged("you-know-why-not-the-fourth", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("you-know-why-not-the-first", history)).isInstanceOf(Verdict.Pass.class);
    }

    @ParameterizedTest
    @CsvSource({"zxid", "epoch"})
    void anotherReasonAgainstTheFirstIsRefused(String answer) {
        History history = answered("2", "zxid", answer).history();

        assertThat(judged("you-know-why-not-the-first", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("you-know-why-not-the-fourth", history)).isInstanceOf(Verdict.Pass.class);
    }

    private Verdict judged(String id, History history) {
        Check check = lab.checks().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
        return check.judge().apply(history);
    }

    private ElectionStory whole() {
        return answered("2", "zxid", "sid");
    }

    private ElectionStory answered(String leader, String four, String one) {
        ElectionStory story = new ElectionStory(given)
                .done("started", 1, 2, 3, 4, 5)
                .done("stopped", 4, 5)
                .done("killed", 3)
                .sealed("next-leader", leader, SITUATION)
                .sealed("between-2-and-4", four, SITUATION)
                .sealed("between-1-and-2", one, SITUATION)
                .done("started", 4)
                .seen("follower leader down follower down");
        story.voted(1, 0, 0).joined(1, 1).voted(1, 1, EIGHT).joined(1, 2);
        story.voted(2, 0, 0).joined(2, 1).voted(2, 1, EIGHT).led(2, 2);
        story.voted(3, 0, 0).led(3, 1);
        story.voted(4, 1, SEVEN).joined(4, 2);
        story.voted(5, 0, 0).joined(5, 1);
        for (int server : List.of(1, 2, 3, 4, 5)) {
            boolean down = server == 3 || server == 5;
            story.noted("epoch of " + NodeId.zk(server), down ? "1" : "2");
        }
        story.noted("last zxid on the disk of " + NodeId.zk(3), "0x100000008");
        story.noted("last zxid on the disk of " + NodeId.zk(5), "0x100000007");
        return story.event(onFourth(given.value("news"), EIGHT));
    }

    private Event onFourth(String data, long mzxid) {
        String ledger = given.value("ledger");
        return new Event.TreeSeen(
                Instant.EPOCH, ledger, List.of(new Znode(ledger, data, SEVEN, mzxid, SEVEN, 1, 0, 0, 0)));
    }

    private static Verdict.Fail fail(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Fail.class);
        return (Verdict.Fail) verdict;
    }
}
