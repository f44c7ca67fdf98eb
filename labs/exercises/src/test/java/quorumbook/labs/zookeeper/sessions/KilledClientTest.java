package quorumbook.labs.zookeeper.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Judging;

class KilledClientTest {
    private final Given given = new SessionsAndExpiry().given(1);

    @ParameterizedTest
    @ValueSource(strings = {"1000", "1000 ms", "1s", "1.0 seconds", " 1000MS "})
    void aTimeCanBeSaidInManyWays(String answer) {
        assertThat(KilledClient.DELETION_QUESTION.type().parse(given, answer)).contains(1000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "at once", "-1", "1 h", "12345678"})
    void whatIsNoTimeIsNone(String answer) {
        assertThat(KilledClient.DELETION_QUESTION.type().parse(given, answer)).isEmpty();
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
        History history = new Events()
                .answered("timeout-granted", "1000")
                .answered("gone-after", "5000")
                .killed(1000, 5000)
                .history();

        assertThat(judged("you-foretold-the-end", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "600", "5001", "soon"})
    void whatABusyServerDidNotShowEitherIsRefused(String answer) {
        History history = new Events()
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
        History history = new Events().answered("timeout-granted", "1000").history();

        assertThat(KilledClient.isDue(history)).isFalse();
        assertThat(judged("you-foretold-the-timeout", history)).isInstanceOf(Verdict.Skipped.class);
        assertThat(fail(judged("you-foretold-the-end", history)).actual()).isEqualTo("no answer yet");
    }

    private Events foretold(String timeout, String end) {
        return new Events()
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

    private final class Events {
        private final List<Event> events = new ArrayList<>();

        Events answered(String question, String answer) {
            events.add(new Event.Predicted(Instant.EPOCH, question, answer, Map.of()));
            return this;
        }

        Events killed(long granted, long gone) {
            events.add(new Event.Noted(Instant.EPOCH, "granted-millis", Long.toString(granted)));
            events.add(new Event.Noted(Instant.EPOCH, "gone-after-millis", Long.toString(gone)));
            return this;
        }

        History history() {
            return new History(given, events);
        }
    }
}
