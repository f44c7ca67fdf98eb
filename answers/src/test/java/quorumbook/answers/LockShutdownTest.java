package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.prove.Answer;
import quorumbook.repl.grading.prove.Recordings;

/** Whether a copy still reports something while it is shut down is a race, so no recording has to show it. */
class LockShutdownTest {
    private final Answer answer =
            Answers.withIds(List.of("zookeeper/lock/answer")).get(0);

    @Test
    void twoHoldersAfterTheEndOfTheTrialAreIgnored() throws IOException {
        assertThat(withTwoHolders(0)).isEqualTo(Outcome.PASS);
    }

    @Test
    void twoHoldersBeforeTheEndOfTheTrialFail() throws IOException {
        assertThat(withTwoHolders(1)).isEqualTo(Outcome.FAIL);
    }

    private Outcome withTwoHolders(int eventsAfterThem) throws IOException {
        History recorded = Recordings.read(answer).run().history();
        String lock = recorded.last(Event.Acquired.class).orElseThrow().resource();
        List<Event> events = new ArrayList<>(recorded.events());
        Instant end = events.get(events.size() - 1).at();
        events.addAll(
                events.size() - eventsAfterThem,
                List.of(new Event.Acquired(end, "copy 2", lock), new Event.Acquired(end, "copy 3", lock)));
        return Report.of(answer.lab(), new History(recorded.given(), events)).outcome();
    }
}
