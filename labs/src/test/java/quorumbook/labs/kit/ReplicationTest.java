package quorumbook.labs.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Request;

class ReplicationTest {
    private static final Judge SURVIVORS = e -> Verdicts.pass("{0}", Replication.survivingOffsets(e, "orders"));

    @Test
    void onlyTheLabsRecordsInTheLastLogOfTheTopicSurvive() {
        Evidence evidence = evidence(
                send("orders", "a"),
                send("orders", "b"),
                send("other", "c"),
                log("orders", "a", "b"),
                log("orders", "a", "c"),
                log("other", "c", "b"));

        assertThat(Replication.survivingOffsets(evidence, "orders")).containsExactly(0L);
    }

    @Test
    void withoutTheWritesOrTheLogNothingCountsAsLost() {
        assertThat(SURVIVORS.verdict(evidence(send("orders", "a")))).isInstanceOf(Verdict.Unknown.class);
        assertThat(SURVIVORS.verdict(evidence(log("orders", "a")))).isInstanceOf(Verdict.Unknown.class);
    }

    private static Evidence evidence(Event... events) {
        return Evidence.of(new History(Given.from(1).done(), List.of(events)));
    }

    private static Event send(String topic, String value) {
        return new Event.Invoked(Instant.EPOCH, value.hashCode(), "lab", Request.send(topic, "lab", value, "all"));
    }

    private static Event log(String topic, String... values) {
        return new Event.LogSeen(
                Instant.EPOCH,
                topic,
                List.of(values).stream()
                        .map(value -> new Event.LogEntry(0, List.of(values).indexOf(value), Optional.empty(), value))
                        .toList());
    }
}
