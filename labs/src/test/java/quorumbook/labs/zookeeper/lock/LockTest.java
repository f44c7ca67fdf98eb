package quorumbook.labs.zookeeper.lock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Judging;

/** The judges of revision 1, on written histories. */
class LockTest {
    private static final String PATH = "/locks-1/trial-0000000000";

    private final Lock lab = new Lock();
    private final List<Event> events = new ArrayList<>();

    @Test
    void acceptsAWholeTrial() {
        whole();

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void acceptsAWholeTrialInWhichOthersMeetWithIt() {
        wholeWithOtherRoles();

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void chargesWhoeverIsCutOffAndNobodyElse() {
        wholeWithOtherRoles();
        events.add(afterAcquired(2), new Event.Used(now(), "copy 1", PATH));

        assertThat(fail(h -> judged("stops-when-cut-off", h)).actual())
                .isEqualTo("copy 1 used it while copy 2 held it");
        assertThat(judged("one-holder-at-a-time", history())).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesTwoHoldersAfterOneWasCutOffToo() {
        wholeWithOtherRoles();
        events.addAll(
                afterAcquired(3),
                List.of(new Event.Acquired(now(), "copy 5", PATH), new Event.Used(now(), "copy 3", PATH)));

        assertThat(fail(h -> judged("one-holder-at-a-time", h)).actual())
                .isEqualTo("copy 3 used it after another had acquired it");
    }

    @Test
    void skipsTheLossOfASessionWhereTheTrialEndedSoonAfter() {
        trial();
        note("is cut off", "copy 1");
        queueOfFive();
        gone(1);
        note("stuck", "copy 2 to acquire when copy 1 lost its session; copy 2 returned");
        ended("early");

        assertThat(judged("stops-when-cut-off", history())).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void refusesAReleaseWithoutWorkOfWhoeverReleases() {
        wholeWithOtherRoles();
        remove(event -> event instanceof Event.Used used && used.client().equals("copy 2"));

        assertThat(fail(h -> judged("the-next-one-follows", h)).actual())
                .isEqualTo("copy 2 reported acquired, released");
    }

    @Test
    void judgesTheLastTrialOnItsOwn() {
        whole();
        acquired(2);
        whole();

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    /** When the holder's JVM is ended, its znode goes, and the next copy acquires for the short rest of its life. */
    @Test
    void doesNotListenToCopiesThatAreBeingEnded() {
        whole();
        acquired(1);
        acquired(3);

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void cannotTellWithoutATrial() {
        assertThat(verdicts()).allMatch(Verdict.Unknown.class::isInstance);
    }

    @Test
    void cannotTellWhenNothingProvesAFault() {
        whole();
        events.add(1, new Event.Unproved(now(), "reply of zk1 to create lost", "nobody asked for that"));

        assertThat(verdicts().subList(1, 7)).allMatch(Verdict.Unknown.class::isInstance);
    }

    @Test
    void refusesWhatCannotBeCalled() {
        trial();
        note("not runnable", "there is no method work");
        ended("early");

        assertThat(fail(h -> judged("each-copy-queues", h)).actual()).isEqualTo("there is no method work");
    }

    @Test
    void refusesWhoBelievesInACreateThatNeverArrived() {
        trial();
        note("is not heard", "copy 2");
        queued(1);
        note("no znode after the lost request", "nothing for 20 s");
        ended("early");

        assertThat(fail(h -> judged("one-znode-after-a-lost-reply", h)).actual())
                .isEqualTo("it has none: nothing for 20 s");
    }

    @Test
    void cannotTellWhileFewerQueueThanThereAre() {
        trial();
        note("copies", "8");
        queueOfFive();

        assertThat(judged("each-copy-queues", history())).isInstanceOf(Verdict.Unknown.class);
        for (int copy = 6; copy <= 8; copy++) {
            queued(copy);
        }
        assertThat(judged("each-copy-queues", history())).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesACopyThatDoesNotQueue() {
        trial();
        queued(1);
        note("no znode of copy 2", "it acquired");
        ended("early");

        assertThat(fail(h -> judged("each-copy-queues", h)).actual()).isEqualTo("copy 2 has none: it acquired");
    }

    @Test
    void refusesAPersistentZnode() {
        trial();
        note("znode of copy 1", "persistent n-0000000003");
        ended("early");

        assertThat(judged("each-copy-queues", history())).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("one-holder-at-a-time", history())).isInstanceOf(Verdict.Skipped.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"held", "n-0000000000"})
    void refusesANameWithoutANumberOfTheParents(String name) {
        trial();
        note("no number of copy 1", name);
        note("znode of copy 1", "ephemeral " + name);
        ended("early");

        assertThat(fail(h -> judged("each-copy-queues", h)).actual())
                .endsWith(name + ", without a number of its parent");
    }

    @Test
    void refusesANameWithoutANumberInHistoriesOfBeforeThatWasNoted() {
        trial();
        note("znode of copy 1", "ephemeral held");
        ended("early");

        assertThat(fail(h -> judged("each-copy-queues", h)).actual()).endsWith("held, without a number of its parent");
    }

    @Test
    void refusesTwoZnodesAfterALostReply() {
        whole();
        replace("znodes after the lost reply", "n-0000000003 n-0000000004");

        assertThat(fail(h -> judged("one-znode-after-a-lost-reply", h)).actual())
                .contains("it has 2");
    }

    @Test
    void acceptsNamesWithSpaces() {
        whole();
        replace(
                "znodes after the lost reply",
                Revision1Notes.WATCHED_BY.printer().apply(List.of("try 2024 n-0000000003")));
        replace("watched by copy 3", Revision1Notes.WATCHED_BY.printer().apply(List.of("try 0000000009 n-0000000000")));
        replace("watched by copy 4", Revision1Notes.WATCHED_BY.printer().apply(List.of("try 0000000009 n-0000000002")));

        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);
    }

    @Test
    void refusesTwoZnodesWithSpacesToo() {
        whole();
        replace(
                "znodes after the lost reply",
                Revision1Notes.WATCHED_BY.printer().apply(List.of("try n-0000000003", "try n-0000000004")));

        assertThat(fail(h -> judged("one-znode-after-a-lost-reply", h)).actual())
                .isEqualTo("it has 2 in the queue: try n-0000000003, try n-0000000004");
    }

    @Test
    void refusesACopyThatTakesAnotherZnodeForItsOwn() {
        whole();
        note("waits for itself", "n-0000000003");
        ended("early");

        assertThat(fail(h -> judged("one-znode-after-a-lost-reply", h)).actual())
                .startsWith("it waits for its own znode");
    }

    @Test
    void refusesACopyThatGivesUpAfterALostReply() {
        whole();
        note("ended after the lost reply", "threw ConnectionLossException");
        ended("early");

        assertThat(judged("one-znode-after-a-lost-reply", history())).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void refusesTwoHolders() {
        trial();
        queueOfFive();
        gone(2);
        acquired(3);
        ended("early");

        assertThat(fail(h -> judged("one-holder-at-a-time", h)).actual()).contains("copy 1 had not given it back");
        assertThat(judged("the-next-one-follows", history())).isInstanceOf(Verdict.Skipped.class);
    }

    /** Whoever looks the moment up looks in all that happened, not in the last trial. */
    @Test
    void saysTheMomentAlsoAfterAnEarlierTrial() {
        whole();
        trial();
        queueOfFive();
        gone(2);
        acquired(3);
        Event secondHolder = events.get(events.size() - 1);
        ended("early");

        assertThat(fail(h -> judged("one-holder-at-a-time", h)).events())
                .extracting(history().events()::get)
                .contains(secondHolder);
    }

    @Test
    void refusesWhoComesLastAndIsServedFirst() {
        trial();
        queueOfFive();
        gone(2);
        worked(1);
        acquired(5);
        ended("early");

        assertThat(fail(h -> judged("first-come-first-served", h)).expected()).isEqualTo("copy 3 first, with place 2");
        assertThat(judged("one-holder-at-a-time", history())).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void refusesALockThatNobodyGetsAnyMore() {
        trial();
        queueOfFive();
        note("stuck", "copy 3 to acquire when copy 1 released; copy 1 returned and left its znode in the queue");
        ended("early");

        assertThat(fail(h -> judged("the-next-one-follows", h)).expected())
                .isEqualTo("copy 3 to acquire when copy 1 released");
    }

    @Test
    void refusesAHolderThatDoesNoWork() {
        whole();
        remove(event -> event instanceof Event.Used used && used.client().equals("copy 1"));

        assertThat(fail(h -> judged("the-next-one-follows", h)).actual())
                .isEqualTo("copy 1 reported acquired, released");
    }

    @Test
    void refusesWorkOfWhoHasLeftTheQueue() {
        whole();
        note("out of the queue", "copy 1 had not reported released");
        ended("early");

        assertThat(fail(h -> judged("one-holder-at-a-time", h)).actual())
                .isEqualTo("copy 1 had not reported released when its znode was gone");
    }

    @Test
    void refusesACallThatDoesNotReturn() {
        whole();
        remove("end of copy 5");
        inVain("end of copy 5", "has not ended", FAIR);
        ended("whole");

        assertThat(fail(h -> judged("the-next-one-follows", h)).expected())
                .isEqualTo("the call of copy 5 returns after released");
    }

    @Test
    void refusesACallThatDoesNotEndWithItsSession() {
        whole();
        remove("ended after the loss of its session");
        inVain("ended after the loss of its session", "has not ended", FAIR);
        ended("whole");

        assertThat(fail(h -> judged("stops-when-cut-off", h)).actual()).isEqualTo("it has not ended");
    }

    @Test
    void refusesWhoWaitsForSomebodyThatCameLater() {
        trial();
        queueOfFive();
        watch(3, "a-0000000007");
        ended("early");

        assertThat(fail(h -> judged("first-come-first-served", h)).actual())
                .isEqualTo("it waits for one that came later");
    }

    @Test
    void tellsOfTheFirstThatTheLastLookShowsToWaitForALaterOne() {
        trial();
        queueOfFive();
        watch(3, "a-0000000007");
        note("watches on children", "0");
        watch(2, "a-0000000007");
        watch(3, "a-0000000007");
        note("watches on children", "0");
        ended("early");

        assertThat(fail(h -> judged("first-come-first-served", h)).expected()).startsWith("copy " + 2);
    }

    @Test
    void refusesAHerdOnTheChildren() {
        whole();
        replace("told of " + "the release of copy 1", "0 3");

        assertThat(fail(h -> judged("one-is-woken-at-a-time", h)).actual()).contains("3 watches on the children");
    }

    @Test
    void refusesWhoAsksAgainAndAgain() {
        whole();
        replace("told of " + "the release of copy 1", "0 0");

        assertThat(fail(h -> judged("one-is-woken-at-a-time", h)).actual()).contains("fired no watch");
    }

    @Test
    void refusesWhoAsksOnBesideItsWatch() {
        whole();
        note("asks on and on", "copy 3");
        ended("whole");

        assertThat(fail(h -> judged("one-is-woken-at-a-time", h)).actual()).contains("sent 50 more requests");
    }

    @Test
    void acceptsWhoeverIsAtRestUnlessTheyHadNoChanceToAsk() {
        whole();
        inVain("asks on and on", "nobody", FAIR);
        ended("whole");
        assertThat(judged("one-is-woken-at-a-time", history())).isInstanceOf(Verdict.Pass.class);

        inVain("asks on and on", "nobody", STARVED);
        ended("whole");
        assertThat(judged("one-is-woken-at-a-time", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void refusesTwoThatWatchTheSame() {
        trial();
        watch(3, "a-0000000000");
        watch(4, "a-0000000000");
        ended("early");

        Verdict.Fail fail = fail(h -> judged("one-is-woken-at-a-time", h));
        assertThat(fail.actual()).isEqualTo("copy 3 and copy 4 watch the same znode, …0000000000");
        assertThat(fail.events())
                .containsExactly(history().lastNoted("watched by copy 4").orElseThrow());
    }

    @Test
    void refusesWorkOfWhoHasLostItsZnodeAlone() {
        wholeWithOtherRoles();
        note("loses its znode", "copy 3");
        note("ended after the loss of its znode", "returned");
        ended("whole");
        assertThat(verdicts()).allMatch(Verdict.Pass.class::isInstance);

        events.add(afterAcquired(5), new Event.Used(now(), "copy 3", PATH));
        assertThat(fail(h -> judged("stops-when-cut-off", h)).actual())
                .isEqualTo("copy 3 used it while copy 5 held it");
        assertThat(judged("one-holder-at-a-time", history())).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesACallThatDoesNotEndWithoutItsZnode() {
        whole();
        inVain("ended after the loss of its znode", "has not ended", FAIR);
        ended("whole");

        assertThat(fail(h -> judged("stops-when-cut-off", h)).expected()).endsWith("since its znode is gone");
    }

    @Test
    void refusesWorkAfterTheSessionWasLost() {
        whole();
        add(new Event.Used(now(), "copy 4", PATH));
        events.add(events.size() - 6, events.remove(events.size() - 1));

        assertThat(fail(h -> judged("stops-when-cut-off", h)).actual())
                .isEqualTo("copy 4 used it while copy 5 held it");
        assertThat(judged("one-holder-at-a-time", history())).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void doesNotChargeWhoHadNoChanceToQueue() {
        trial();
        queued(1);
        inVain("no znode of copy 2", "nothing for 20 s", STARVED);
        ended("early");

        assertThat(verdicts()).filteredOn(Verdict.Unknown.class::isInstance).hasSize(1);
        assertThat(verdicts()).noneMatch(verdict -> verdict instanceof Verdict.Pass || verdict instanceof Verdict.Fail);
    }

    @Test
    void chargesWhoHadTimeEnoughToQueue() {
        trial();
        queued(1);
        inVain("no znode of copy 2", "nothing for 20 s", FAIR);
        ended("early");

        assertThat(fail(h -> judged("each-copy-queues", h)).actual()).isEqualTo("copy 2 has none: nothing for 20 s");
    }

    @Test
    void doesNotChargeWhoHadNoChanceToAcquire() {
        trial();
        queueOfFive();
        inVain("stuck", "copy 3 to acquire when copy 1 released; nobody acquired within 20 s", STARVED);
        ended("early");

        assertThat(judged("the-next-one-follows", history())).isInstanceOf(Verdict.Unknown.class);
        assertThat(verdicts()).noneMatch(Verdict.Fail.class::isInstance);
    }

    @Test
    void doesNotChargeWhoHadNoChanceToWatch() {
        whole();
        remove("told of " + "the release of copy 1");
        inVain("told of " + "the release of copy 1", "0 0", STARVED);
        ended("whole");

        assertThat(judged("one-is-woken-at-a-time", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void doesNotChargeWhoHadNoChanceToEnd() {
        whole();
        remove(event ->
                event instanceof Event.Released released && released.client().equals("copy 5"));
        remove("end of copy 5");
        inVain("end of copy 5", "has not ended", STARVED);
        ended("whole");

        assertThat(judged("the-next-one-follows", history())).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void doesNotChargeWhoHadNoChanceToNoticeThatItsSessionIsLost() {
        whole();
        events.add(events.size() - 6, new Event.Used(now(), "copy 4", PATH));
        assertThat(judged("stops-when-cut-off", history())).isInstanceOf(Verdict.Fail.class);

        inVain("time to notice the loss of a session", "over", STARVED);
        ended("whole");

        assertThat(judged("stops-when-cut-off", history())).isInstanceOf(Verdict.Unknown.class);
    }

    /** What was seen was seen, however busy the machine was. */
    @Test
    void chargesTwoHoldersOnAStarvedMachineToo() {
        trial();
        queueOfFive();
        gone(2);
        acquired(3);
        inVain("stuck", "copy 4 to acquire when copy 3 died; nobody acquired within 20 s", STARVED);
        ended("early");

        assertThat(judged("one-holder-at-a-time", history())).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void chargesASilenceOfAFairTrialAfterOneOnAStarvedMachine() {
        trial();
        queueOfFive();
        inVain("stuck", "copy 3 to acquire when copy 1 released; nobody acquired within 20 s", STARVED);
        ended("early");
        trial();
        queueOfFive();
        inVain("stuck", "copy 3 to acquire when copy 1 released; nobody acquired within 20 s", FAIR);
        ended("early");

        assertThat(judged("the-next-one-follows", history())).isInstanceOf(Verdict.Fail.class);
    }

    private static final Waited STARVED = new Waited(20_000, 100, 0, 2);
    private static final Waited FAIR = new Waited(20_000, 15_000, 0, 2);

    private void inVain(String name, String value, Waited waited) {
        add(new Event.Noted(now(), name, value, Optional.of(waited)));
    }

    private void remove(String name) {
        remove(event -> event instanceof Event.Noted noted && noted.name().equals(name));
    }

    @Test
    void cannotTellWhenTheCutOffCopyDoesNothing() {
        whole();
        remove("ended after the loss of its session");

        assertThat(judged("stops-when-cut-off", history())).isInstanceOf(Verdict.Unknown.class);
    }

    private void whole() {
        trial();
        queueOfFive();
        note("znodes after the lost reply", "n-0000000003");
        watch(3, "n-0000000001");
        watch(4, "n-0000000002");
        note("watches on children", "0");
        gone(2);
        watch(3, "n-0000000000");
        note("watches on children", "0");
        note("told of " + "the end of copy 2", "1 0");
        worked(1);
        acquired(3);
        note("told of " + "the release of copy 1", "1 0");
        gone(3);
        acquired(4);
        add(new Event.Inflicted(now(), "clients of zk1 cut off", List.of(proof())));
        acquired(5);
        gone(4);
        note("ended after the loss of its session", "threw SessionExpiredException");
        worked(5);
        note("end of copy 1", "returned");
        note("end of copy 5", "returned");
        ended("whole");
    }

    /** Copy 1 is cut off while it holds, copy 2 releases, copy 3 dies holding, copy 4 dies waiting. */
    private void wholeWithOtherRoles() {
        trial();
        note("hears no answer", "copy 2");
        note("is cut off", "copy 1");
        queueOfFive();
        note("znodes after the lost reply", "n-0000000001");
        gone(4);
        note("told of " + "the end of copy 4", "1 0");
        add(new Event.Inflicted(now(), "clients of zk1 cut off", List.of(proof())));
        gone(1);
        acquired(2);
        note("ended after the loss of its session", "threw SessionExpiredException");
        worked(2);
        acquired(3);
        note("told of " + "the release of copy 2", "1 0");
        gone(3);
        acquired(5);
        note("told of " + "the end of copy 3", "1 0");
        worked(5);
        note("end of copy 2", "returned");
        note("end of copy 5", "returned");
        ended("whole");
    }

    private static Proof proof() {
        return new Proof(NodeId.zk(1), "cut off from its clients", Instant.EPOCH, List.of("calls were refused"));
    }

    private void queueOfFive() {
        queued(1);
        acquired(1);
        for (int copy = 2; copy <= 5; copy++) {
            queued(copy);
        }
    }

    private void trial() {
        note(History.TRIAL, PATH);
    }

    private void ended(String how) {
        note("trial ended", how);
    }

    private void queued(int copy) {
        note("znode of " + ("copy " + copy), "ephemeral n-000000000" + (copy - 1));
        add(new Event.Queued(now(), "copy " + copy, PATH, copy - 1));
    }

    private void acquired(int copy) {
        add(new Event.Acquired(now(), "copy " + copy, PATH));
    }

    /** The index behind its first acquisition. */
    private int afterAcquired(int copy) {
        return 1
                + events.indexOf(events.stream()
                        .filter(event -> event instanceof Event.Acquired acquired
                                && acquired.client().equals("copy " + copy))
                        .findFirst()
                        .orElseThrow());
    }

    private void worked(int copy) {
        add(new Event.Used(now(), "copy " + copy, PATH));
        add(new Event.Released(now(), "copy " + copy, PATH));
    }

    private void gone(int copy) {
        add(new Event.Gone(now(), "copy " + copy, "killed"));
    }

    private void watch(int copy, String znode) {
        note("watched by " + ("copy " + copy), znode);
    }

    private void note(String name, String value) {
        add(new Event.Noted(now(), name, value));
    }

    private void replace(String name, String value) {
        events.replaceAll(
                event -> event instanceof Event.Noted noted && noted.name().equals(name)
                        ? new Event.Noted(noted.at(), name, value)
                        : event);
    }

    private void remove(Predicate<Event> what) {
        events.removeIf(what);
    }

    private void add(Event event) {
        events.add(event);
    }

    private Instant now() {
        return Instant.EPOCH.plusSeconds(events.size());
    }

    private History history() {
        return new History(lab.given(1), events);
    }

    private List<Verdict> verdicts() {
        return lab.checksFor(history()).stream()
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
        return Judging.verdict(new Lock(), check, history);
    }
}
