package quorumbook.labs.zookeeper.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Judging;

class SessionsAndExpiryTest {
    private final SessionsAndExpiry lab = new SessionsAndExpiry();
    private final Given given = lab.given(1);

    @Test
    void acceptsTheWholeExperiment() {
        History history = RegisterStory.whole(given)
                .answered("timeout-granted", "1000")
                .answered("gone-after", "1 s")
                .killed(1000, 1204)
                .history();

        assertThat(lab.checksFor(history))
                .allSatisfy(check ->
                        assertThat(check.judge().apply(history)).as(check.id()).isInstanceOf(Verdict.Pass.class));
    }

    @Test
    void cannotTellWithoutATrial() {
        History nothing = new History(given, List.of());

        assertThat(judged("one-ephemeral-is-registered", nothing)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("same-session-after-a-cut", nothing)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("one-registration-after-expiry", nothing)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("never-two-at-once", nothing)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("you-foretold-the-timeout", nothing)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void passesNothingOfATrialThatBrokeOff() {
        History history = RegisterStory.begun(given).history();

        assertThat(judged("same-session-after-a-cut", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("one-registration-after-expiry", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("never-two-at-once", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void passesNothingWithoutProofOfTheFaults() {
        History history = RegisterStory.begun(given)
                .noted("came-back", "in time")
                .looked("registered-after-cut")
                .deleted("a")
                .created("b", RegisterStory.SECOND)
                .looked("registered-after-expiry")
                .history();

        assertThat(judged("same-session-after-a-cut", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("one-registration-after-expiry", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1000", "1000 ms", "1s", "1.0 seconds", " 1000MS "})
    void aTimeCanBeSaidInManyWays(String answer) {
        assertThat(KilledClient.GONE.type().parse(given, answer)).contains(1000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "at once", "-1", "1 h", "12345678"})
    void whatIsNoTimeIsNone(String answer) {
        assertThat(KilledClient.GONE.type().parse(given, answer)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"450", "0", "999", "10000", "soon"})
    void anotherTimeoutIsRefused(String answer) {
        assertThat(judged("you-foretold-the-timeout", foretold(answer, "1000").history()))
                .isInstanceOf(Verdict.Fail.class);
    }

    @ParameterizedTest
    @CsvSource({"0", "600", "665", "2001", "10 s", "at once"})
    void anotherEndIsRefused(String answer) {
        assertThat(judged("you-foretold-the-end", foretold("1000", answer).history()))
                .isInstanceOf(Verdict.Fail.class);
    }

    @ParameterizedTest
    @CsvSource({"667", "1 s", "1.5s", "2000"})
    void anEndThatIsRoughlyRightIsAccepted(String answer) {
        assertThat(judged("you-foretold-the-end", foretold("1000", answer).history()))
                .isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void aServerThatWasTooBusyIsNotChargedToAnybody() {
        History history = new RegisterStory(given)
                .answered("timeout-granted", "1000")
                .answered("gone-after", "5000")
                .killed(1000, 5000)
                .history();

        assertThat(judged("you-foretold-the-end", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "600", "5001", "soon"})
    void whatABusyServerDidNotShowEitherIsRefused(String answer) {
        History history = new RegisterStory(given)
                .answered("timeout-granted", "1000")
                .answered("gone-after", answer)
                .killed(1000, 5000)
                .history();

        assertThat(judged("you-foretold-the-end", history)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void anAnswerAfterTheExperimentDoesNotCount() {
        History history =
                foretold("450", "1000").answered("timeout-granted", "1000").history();

        assertThat(fail(judged("you-foretold-the-timeout", history)).expected()).endsWith(": 450");
    }

    @Test
    void nobodyIsKilledBeforeBothAnswersAreSealed() {
        History history =
                new RegisterStory(given).answered("timeout-granted", "1000").history();

        assertThat(KilledClient.isDue(history)).isFalse();
        assertThat(judged("you-foretold-the-timeout", history)).isInstanceOf(Verdict.Skipped.class);
        assertThat(fail(judged("you-foretold-the-end", history)).actual()).isEqualTo("no answer yet");
    }

    @Test
    void aPersistentZnodeIsNoRegistration() {
        History history = new RegisterStory(given)
                .created("a", 0)
                .looked("registered-after-start")
                .history();

        assertThat(fail(judged("one-ephemeral-is-registered", history)).actual())
                .isEqualTo("a is persistent");
    }

    /** What is there speaks for itself, however long it took to come. */
    @ParameterizedTest
    @MethodSource("registeredWrongly")
    void pointsAtTheLookThatSawAWrongRegistration(RegisterStory story, Function<History, Verdict> judge) {
        History history = story.history();

        assertThat(fail(judge.apply(history)).events())
                .singleElement()
                .satisfies(index -> assertThat(history.events().get(index)).isInstanceOf(Event.TreeSeen.class));
    }

    static Stream<Arguments> registeredWrongly() {
        Given values = new SessionsAndExpiry().given(1);
        Waited starved = new Waited(20_000, 100, 0, 2);
        Function<History, Verdict> atFirst = h -> judged("one-ephemeral-is-registered", h);
        Function<History, Verdict> again = h -> judged("one-registration-after-expiry", h);
        return Stream.of(
                Arguments.of(
                        new RegisterStory(values).created("a", 0).lookedInVain("registered-after-start", starved),
                        atFirst),
                Arguments.of(
                        new RegisterStory(values)
                                .created("a", RegisterStory.FIRST)
                                .lookedInVain("registered-after-start", starved),
                        atFirst),
                Arguments.of(RegisterStory.begun(values).noted("session-timeout", "1000"), atFirst),
                Arguments.of(
                        RegisterStory.begun(values)
                                .expired()
                                .created("b", 0)
                                .lookedInVain("registered-after-expiry", starved),
                        again),
                Arguments.of(
                        RegisterStory.begun(values)
                                .expired()
                                .created("b", RegisterStory.SECOND)
                                .lookedInVain("registered-after-expiry", starved)
                                .noted("registered-again-by-itself", "false"),
                        again));
    }

    @ParameterizedTest
    @MethodSource("silences")
    void doesNotChargeASilenceOnAStarvedMachine(
            Function<Waited, RegisterStory> story, Function<History, Verdict> judge) {
        History starved = story.apply(new Waited(20_000, 100, 0, 2)).history();
        History fair = story.apply(new Waited(20_000, 15_000, 0, 2)).history();

        assertThat(judge.apply(starved)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judge.apply(fair)).isInstanceOf(Verdict.Fail.class);
        assertThat(lab.checksFor(starved))
                .noneMatch(check -> check.judge().apply(starved) instanceof Verdict.Fail
                        && check.id().contains("registration"));
    }

    /** A second registration had no chance to come. */
    @Test
    void doesNotPassWhatNobodyCouldHaveBroken() {
        History starved = RegisterStory.whole(given)
                .waited("time-for-a-second-registration", new Waited(1_500, 10, 0, 2))
                .history();
        History fair = RegisterStory.whole(given)
                .waited("time-for-a-second-registration", new Waited(1_500, 1_400, 0, 2))
                .history();

        assertThat(judged("never-two-at-once", starved)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("one-registration-after-expiry", starved)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("never-two-at-once", fair)).isInstanceOf(Verdict.Pass.class);
        assertThat(judged("one-registration-after-expiry", fair)).isInstanceOf(Verdict.Pass.class);
    }

    static Stream<Arguments> silences() {
        Given values = new SessionsAndExpiry().given(1);
        return Stream.of(
                silence(
                        waited -> new RegisterStory(values).lookedInVain("registered-after-start", waited),
                        h -> judged("one-ephemeral-is-registered", h)),
                silence(
                        waited -> RegisterStory.begun(values)
                                .fault("clients of zk1 cut off")
                                .noted("came-back", "not")
                                .deleted("a")
                                .lookedInVain("registered-after-cut", waited),
                        h -> judged("same-session-after-a-cut", h)),
                silence(
                        waited -> RegisterStory.begun(values)
                                .cut()
                                .looked("registered-after-cut")
                                .expired()
                                .lookedInVain("registered-after-expiry", waited),
                        h -> judged("one-registration-after-expiry", h)));
    }

    private static Arguments silence(Function<Waited, RegisterStory> story, Function<History, Verdict> judge) {
        return Arguments.of(story, judge);
    }

    @Test
    void nothingAndTwoAreNotOne() {
        RegisterStory story = new RegisterStory(given);
        History none = story.looked("registered-after-start")
                .noted("program-ended", "threw X")
                .history();
        History two = new RegisterStory(given)
                .created("a", RegisterStory.FIRST)
                .created("b", RegisterStory.FIRST)
                .looked("registered-after-start")
                .history();

        assertThat(fail(judged("one-ephemeral-is-registered", none)).actual())
                .isEqualTo("registered: none (the call ended: threw X)");
        assertThat(fail(judged("one-ephemeral-is-registered", two)).actual()).isEqualTo("registered: a, b");
    }

    @Test
    void aSessionThatCannotSitOutTheCutIsTooShort() {
        History history =
                RegisterStory.begun(given).noted("session-timeout", "1000").history();

        assertThat(fail(judged("one-ephemeral-is-registered", history)).actual())
                .isEqualTo("a timeout of 1000 ms");
    }

    /** Trials of before were content with 4 s, and did not say so. */
    @Test
    void aSessionIsLongEnoughForTheCutOfItsTrial() {
        RegisterStory story = RegisterStory.begun(given).noted("session-timeout", "4000");

        assertThat(judged("one-ephemeral-is-registered", story.history())).isInstanceOf(Verdict.Pass.class);
        assertThat(judged(
                        "one-ephemeral-is-registered",
                        story.noted("least-session-timeout", "8000").history()))
                .isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void whoeverGivesTheSessionUpHasAnother() {
        History history = RegisterStory.begun(given)
                .cut()
                .noted("came-back", "not")
                .deleted("a")
                .created("b", RegisterStory.SECOND)
                .looked("registered-after-cut")
                .history();

        assertThat(fail(judged("same-session-after-a-cut", history)).actual())
                .isEqualTo("the session was given up; registered: b");
        assertThat(judged("never-two-at-once", history)).isInstanceOf(Verdict.Skipped.class);
        assertThat(judged("one-registration-after-expiry", history)).isInstanceOf(Verdict.Skipped.class);
    }

    @Test
    void aZnodeMadeAnewUnderTheSameNameIsAnother() {
        History history = RegisterStory.begun(given)
                .cut()
                .deleted("a")
                .created("a", RegisterStory.FIRST)
                .looked("registered-after-cut")
                .history();

        assertThat(judged("same-session-after-a-cut", history)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void aClientThatCalledTooLateIsNotChargedToAnybody() {
        History history = RegisterStory.begun(given)
                .cut()
                .noted("came-back", "too late")
                .deleted("a")
                .looked("registered-after-cut")
                .history();

        assertThat(judged("same-session-after-a-cut", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("one-registration-after-expiry", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void twoAtOnceAreTwoEvenIfOneGoes() {
        History history = RegisterStory.begun(given)
                .cut()
                .created("b", RegisterStory.SECOND)
                .deleted("b")
                .looked("registered-after-cut")
                .history();

        Verdict.Fail fail = fail(judged("never-two-at-once", history));
        assertThat(fail.actual()).isEqualTo("at the same time: a, b");
        assertThat(fail.events())
                .singleElement()
                .satisfies(index -> assertThat(history.events().get(index))
                        .isInstanceOfSatisfying(
                                Event.ZnodeChanged.class,
                                created -> assertThat(created.path()).endsWith("/b")));
        assertThat(judged("same-session-after-a-cut", history)).isInstanceOf(Verdict.Pass.class);
    }

    /** Who took long to begin anew is cut off once more, in the session that it has by then. */
    @Test
    void aSecondCutIsJudgedByWhatWasRegisteredBeforeIt() {
        RegisterStory story = RegisterStory.whole(given).cut();
        History stayed = story.looked("registered-after-cut").history();
        History anew = story.deleted("c")
                .created("d", RegisterStory.FIRST)
                .looked("registered-after-cut")
                .history();

        assertThat(judged("same-session-after-a-cut", stayed)).isInstanceOf(Verdict.Pass.class);
        assertThat(fail(judged("same-session-after-a-cut", anew)).actual())
                .isEqualTo("the session was given up; registered: d");
    }

    /** Whoever is stopped while it waits for the end of its session may register once more. */
    @Test
    void whatIsRegisteredWhenTheTrialIsOverDoesNotCount() {
        History history = RegisterStory.whole(given)
                .noted("registration-trial-over", "/members-1")
                .created("d", RegisterStory.SECOND)
                .history();

        assertThat(judged("never-two-at-once", history)).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void whoeverHearsOfOneExpiryAloneIsNotRegisteredAfterTheNext() {
        RegisterStory story = RegisterStory.expiredOnce(given);

        assertThat(judged("one-registration-after-expiry", story.history())).isInstanceOf(Verdict.Unknown.class);
        assertThat(fail(judged(
                                "one-registration-after-expiry",
                                story.expired()
                                        .looked("registered-after-expiry")
                                        .history()))
                        .actual())
                .isEqualTo("registered after expiry number 2: none");
    }

    /** A program that left its work to watchers has done nothing wrong by that. */
    @Test
    void aCallThatReturnedIsNoReasonForAnEarlyEnd() {
        History history =
                RegisterStory.begun(given).noted("program-ended", "returned").history();

        assertThat(judged("one-registration-after-expiry", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void nobodyIsRegisteredAfterTheExpiry() {
        History history = expired().looked("registered-after-expiry").history();

        assertThat(fail(judged("one-registration-after-expiry", history)).actual())
                .isEqualTo("registered after expiry number 1: none");
    }

    @Test
    void whoeverElseRegistersIsNotTheProgram() {
        RegisterStory elsewhere = expired().created("b", RegisterStory.SECOND).looked("registered-after-expiry");

        assertThat(judged("one-registration-after-expiry", elsewhere.history())).isInstanceOf(Verdict.Unknown.class);
        assertThat(fail(judged(
                                "one-registration-after-expiry",
                                elsewhere
                                        .noted("registered-again-by-itself", "false")
                                        .history()))
                        .actual())
                .isEqualTo("b belongs to a session that was opened elsewhere");
    }

    @Test
    void twoOrAPersistentOneAreNoRegistrationAfterTheExpiry() {
        History two = expired()
                .created("b", RegisterStory.SECOND)
                .created("c", RegisterStory.SECOND)
                .looked("registered-after-expiry")
                .history();
        History persistent =
                expired().created("b", 0).looked("registered-after-expiry").history();

        assertThat(judged("one-registration-after-expiry", two)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("one-registration-after-expiry", persistent)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void onlyTheLastTrialIsJudged() {
        History history = RegisterStory.begun(given)
                .created("b", RegisterStory.SECOND)
                .noted("registration-trial", "/members-2")
                .history();

        assertThat(judged("never-two-at-once", history)).isInstanceOf(Verdict.Unknown.class);
    }

    private RegisterStory expired() {
        return RegisterStory.begun(given).cut().looked("registered-after-cut").expired();
    }

    private RegisterStory foretold(String timeout, String end) {
        return new RegisterStory(given)
                .answered("timeout-granted", timeout)
                .answered("gone-after", end)
                .killed(1000, 1204);
    }

    private static Verdict.Fail fail(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Fail.class);
        return (Verdict.Fail) verdict;
    }

    private static Verdict judged(String check, History history) {
        return Judging.verdict(new SessionsAndExpiry(), check, history);
    }
}
