package quorumbook.labs.zookeeper.oneshotwatches;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Judging;

class Revision1Test {
    private final OneShotWatches lab = new OneShotWatches();
    private final Given given = lab.given(1);

    @Test
    void acceptsAProgramThatFollowsToTheEnd() {
        History history = FollowStory.whole(given).counted(120, 110, 100, 0).history();

        assertThat(lab.checksFor(history))
                .allSatisfy(check ->
                        assertThat(check.judge().apply(history)).as(check.id()).isInstanceOf(Verdict.Pass.class));
    }

    @Test
    void cannotTellWithoutATrial() {
        History nothing = new History(given, List.of());

        assertThat(lab.checksFor(nothing))
                .allSatisfy(check ->
                        assertThat(check.judge().apply(nothing)).as(check.id()).isInstanceOf(Verdict.Unknown.class));
    }

    @Test
    void passesNothingOfATrialThatBrokeOff() {
        History history = new FollowStory(given).changed().history();

        assertThat(lab.checksFor(history))
                .allSatisfy(check ->
                        assertThat(check.judge().apply(history)).as(check.id()).isInstanceOf(Verdict.Unknown.class));
    }

    @Test
    void saysWhatCannotBeCalled() {
        History history = new FollowStory(given)
                .noted("not-runnable", "there is no method follow")
                .history();

        assertThat(fail(judged("first-value-is-reported", history)).actual()).isEqualTo("there is no method follow");
    }

    @ParameterizedTest
    @CsvSource({
        "otherwise-reported, price, 'you reported \"price\" and no \"value\"'",
        "program-ended, threw X, nothing was reported (the call ended: threw X)",
        "value-reported, 7, you reported [7]"
    })
    void theFirstValueHasToBeReported(String name, String value, String said) {
        History history = new FollowStory(given)
                .changed()
                .noted(name, value)
                .looked("watches-after-start", 0)
                .history();

        assertThat(fail(judged("first-value-is-reported", history)).actual()).isEqualTo(said);
    }

    @ParameterizedTest
    @CsvSource({"0, 0 watches after change 1", "2, 2 watches after change 1"})
    void oneWatchIsNeitherNoneNorTwo(int watches, String said) {
        History history = begun().changed()
                .reported()
                .looked("watches-after-burst", watches)
                .history();

        assertThat(fail(judged("one-watch-is-set", history)).actual()).isEqualTo(said);
    }

    @Test
    void aWriteMissedBetweenRequestsIsNotJudgedAsABurst() {
        FollowStory story = begun().changed().reported().looked("watches-after-burst", 1);
        History history = story.changed()
                .reported()
                .changed()
                .looked("watches-after-gap", 1)
                .counted(9, 9, 3, 0)
                .history();

        assertThat(fail(judged("no-write-is-missed-between-requests", history)).actual())
                .isEqualTo("after change 2 your last report is [1.3]");
        assertThat(judged("newest-value-is-reported", history)).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void doesNotChargeASilenceOnAStarvedMachine() {
        Waited starved = new Waited(20_000, 100, 0, 2);
        History first = new FollowStory(given)
                .changed()
                .lookedInVain("watches-after-start", 0, starved)
                .history();
        History gap = begun().changed()
                .lookedInVain("watches-after-gap", 1, starved)
                .counted(9, 9, 3, 0)
                .history();
        History burst = begun().changed()
                .lookedInVain("watches-after-burst", 1, starved)
                .counted(9, 9, 3, 0)
                .history();
        History unwatched = begun().changed()
                .reported()
                .lookedInVain("watches-after-burst", 0, starved)
                .counted(9, 9, 3, 0)
                .history();

        assertThat(judged("first-value-is-reported", first)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("no-write-is-missed-between-requests", gap)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("newest-value-is-reported", burst)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("one-watch-is-set", unwatched)).isInstanceOf(Verdict.Unknown.class);
        assertThat(List.of(first, gap, burst, unwatched))
                .allSatisfy(history -> assertThat(lab.checksFor(history))
                        .noneMatch(check -> check.judge().apply(history) instanceof Verdict.Fail));
    }

    /** Who is slow has not come to asking once more. */
    @Test
    void doesNotPassASilenceThatNobodyCouldHaveBroken() {
        FollowStory story = FollowStory.whole(given).counted(120, 110, 100, 0);
        History starved = story.lookedInVain("requests-in-silence", 0, new Waited(1_500, 10, 0, 2))
                .history();
        History fair = story.lookedInVain("requests-in-silence", 0, new Waited(1_500, 1_400, 0, 2))
                .history();

        assertThat(judged("asks-only-when-told", starved)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("asks-only-when-told", fair)).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void theNewestValueIsNotTheOneBefore() {
        History history = begun().changed()
                .reported("1.1")
                .looked("watches-after-burst", 1)
                .counted(9, 9, 3, 0)
                .history();

        assertThat(fail(judged("newest-value-is-reported", history)).actual())
                .isEqualTo("after change 1 your last report is [1.1]");
        assertThat(judged("no-write-is-missed-between-requests", history)).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void aWriteMissedBehindTheVeryFirstReadIsRefusedThoughAllOthersWereSeen() {
        History history = FollowStory.whole(given)
                .counted(120, 110, 100, 0)
                .changed()
                .noted("missed-behind-the-first-read", "1")
                .history();

        assertThat(judged("no-write-is-missed-between-requests", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("newest-value-is-reported", history)).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void cannotTellWhenNoWriteFellBetweenRequests() {
        FollowStory story = begun();
        for (int burst = 0; burst < Revision1.BURSTS; burst++) {
            story.changed().reported().looked("watches-after-burst", 1);
        }
        History history = story.counted(100, 100, 100, 0).history();

        assertThat(judged("newest-value-is-reported", history)).isInstanceOf(Verdict.Pass.class);
        assertThat(judged("no-write-is-missed-between-requests", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void theSameValueSeenTwiceIsNoHarm() {
        History history = FollowStory.whole(given)
                .reported()
                .reported()
                .counted(150, 110, 100, 0)
                .history();

        assertThat(judged("values-were-read", history)).isInstanceOf(Verdict.Pass.class);
    }

    @ParameterizedTest
    @CsvSource({"WatchedEvent, [WatchedEvent] was never written", "1.1, '1.1 was reported after 1.105, which is newer'"
    })
    void otherValuesAreRefused(String value, String said) {
        History history = FollowStory.whole(given)
                .reported(value)
                .counted(150, 110, 100, 0)
                .history();

        assertThat(fail(judged("values-were-read", history)).actual())
                .isEqualTo(said.replace("1.105", FollowStory.whole(given).newest()));
    }

    @Test
    void whoReportsMoreThanItReadReportsWhatItHasNotSeen() {
        History history = FollowStory.whole(given).counted(120, 20, 100, 0).history();

        assertThat(judged("values-were-read", history)).isInstanceOf(Verdict.Fail.class);
    }

    /** Whoever is stopped while it waits may read and report once more. */
    @Test
    void whatIsReportedAfterTheCountDoesNotCount() {
        FollowStory story = FollowStory.whole(given);
        int reported = story.history().timesNoted("value-reported");
        History history =
                story.counted(120, reported, 100, 0).reported().reported("").history();

        assertThat(judged("values-were-read", history)).isInstanceOf(Verdict.Pass.class);
    }

    @ParameterizedTest
    @CsvSource({
        "411, 100, 0, your program sent more than that",
        "100, 100, 1, your program keeps sending requests; wait for a watch instead"
    })
    void pollingIsRefused(long requests, long told, long silence, String said) {
        History history =
                FollowStory.whole(given).counted(requests, 110, told, silence).history();

        assertThat(fail(judged("asks-only-when-told", history)).actual()).isEqualTo(said);
    }

    @Test
    void fourRequestsForEachChangeAreNotTooMany() {
        History history = FollowStory.whole(given).counted(410, 110, 20, 0).history();

        assertThat(judged("asks-only-when-told", history)).isInstanceOf(Verdict.Pass.class);
    }

    /** In older histories nothing had changed when the program was looked at first. */
    @Test
    void aFirstValueIsReportedBeforeTheFirstChange() {
        FollowStory story = new FollowStory(given).changed().reported().changed();
        History missed =
                story.looked("watches-after-gap", 1).counted(2, 1, 0, 0).history();

        assertThat(judged("first-value-is-reported", missed)).isInstanceOf(Verdict.Pass.class);
        assertThat(fail(judged("no-write-is-missed-between-requests", missed)).actual())
                .isEqualTo("after change 1 your last report is [1.1]");
        assertThat(judged("one-watch-is-set", missed))
                .as("it may be the first watch of all")
                .isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void aWatchThatNobodySawIsNotPassed() {
        FollowStory story = new FollowStory(given).changed().reported().changed();
        History old = story.looked("watches-after-burst", 0).counted(2, 2, 1, 0).history();

        assertThat(judged("newest-value-is-reported", old)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("one-watch-is-set", old)).isInstanceOf(Verdict.Skipped.class);
        assertThat(judged("one-watch-is-set", begun().history()))
                .as("before anything changed")
                .isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void whoPollsSlowlyIsToldOfThatAndNotOfTheBurstsThatNeverCame() {
        History history = begun().changed()
                .reported()
                .looked("watches-after-burst", 1)
                .counted(12, 12, 2, 7)
                .history();

        assertThat(judged("asks-only-when-told", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("one-watch-is-set", history)).isInstanceOf(Verdict.Pass.class);
        assertThat(judged("newest-value-is-reported", history)).isInstanceOf(Verdict.Skipped.class);
        assertThat(judged("no-write-is-missed-between-requests", history)).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void onlyTheLastTrialIsJudged() {
        FollowStory story = begun().changed().looked("watches-after-burst", 0);
        story.noted(History.TRIAL, "/price-2");

        assertThat(judged("newest-value-is-reported", story.history())).isInstanceOf(Verdict.Unknown.class);
    }

    private FollowStory begun() {
        return new FollowStory(given).changed().reported().looked("watches-after-start", 1);
    }

    private static Verdict.Fail fail(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Fail.class);
        assertThat(((Verdict.Fail) verdict).events())
                .as("the moment where it broke")
                .isNotEmpty()
                .allMatch(index -> index >= 0);
        return (Verdict.Fail) verdict;
    }

    private static Verdict judged(String check, History history) {
        return Judging.verdict(new OneShotWatches(), check, history);
    }
}
