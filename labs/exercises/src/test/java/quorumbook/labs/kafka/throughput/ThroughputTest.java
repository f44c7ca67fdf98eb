package quorumbook.labs.kafka.throughput;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.Trial;

class ThroughputTest {
    private final Throughput lab = new Throughput();
    private long recordsPerRequest = 2_000;

    /** Rates in thousands per second for three runs of the defaults, the learner and the reference; medians in ms likewise. */
    private Outcome outcome(String check, String rates, String medians) {
        List<Event> events = new ArrayList<>(List.of(
                Trial.NUMBER.event(Instant.EPOCH, "1"), new Event.Phase(Instant.EPOCH, "the settings are read")));
        for (String method : List.of("forThroughput", "forLatency")) {
            events.add(
                    new Event.Called(Instant.EPOCH, "program", method, Event.CallEnd.RETURNED, "{}", Optional.empty()));
        }
        List<String> producers = List.of("DEFAULTS", "LEARNERS", "REFERENCE");
        events.add(new Event.Phase(Instant.EPOCH, "records are sent as fast as possible"));
        String[] each = rates.split(" +", -1);
        for (int run = 0; run < each.length; run++) {
            events.add(run(producers.get(run / 3), new Measurement(1_000 * Long.parseLong(each[run]), 0, 0)));
        }
        events.add(Note.number("records per request of DEFAULTS").event(Instant.EPOCH, 145L));
        events.add(Note.number("records per request of LEARNERS").event(Instant.EPOCH, recordsPerRequest));
        events.add(new Event.Phase(Instant.EPOCH, "records are sent one at a time"));
        String[] millis = medians.split(" ", -1);
        for (int run = 0; run < millis.length; run++) {
            events.add(run(producers.get(run), new Measurement(1, 1_000 * Long.parseLong(millis[run]), 0)));
        }
        events.add(Trial.END.event(Instant.EPOCH, Trial.End.WHOLE));
        return Report.of(lab, new History(lab.given(1), events)).judged().stream()
                .filter(judged -> judged.check().id().equals(check))
                .findFirst()
                .orElseThrow()
                .verdict()
                .outcome();
    }

    private static Event run(String producer, Measurement run) {
        return Measurement.note("run of " + producer).event(Instant.EPOCH, run);
    }

    @ParameterizedTest
    @CsvSource({
        "50 50 50  300 300 300  400 400 400, PASS",
        "5 5 5     30 30 30     40 40 40,    PASS",
        "50 50 50  60 60 60     400 400 400, FAIL",
        "50 50 50  60 60 300    400 400 400, UNKNOWN",
        "50 50 200 60 60 60     400 400 400, UNKNOWN",
        "50 50 50  60 60 60     100 400 400, UNKNOWN",
        "50 50 50  40 40 40     80 80 80,    UNKNOWN",
        "600 600 600 300 300 300 750 750 750, UNKNOWN",
        "50 50 50  300 300 300  400,         UNKNOWN"
    })
    void throughputIsJudgedAgainstTheBaselinesOfTheSameTrial(String rates, Outcome expected) {
        assertThat(outcome("throughput-is-high", rates, "7 2 2")).isEqualTo(expected);
    }

    @Test
    void theDefaultsThatAFailureShowsAreThoseOfTheClient() {
        assertThat(ProducerConfig.configDef().defaultValues()).containsAllEntriesOf(Tuning.BATCHING_DEFAULTS);
    }

    @Test
    void whereAllAreEquallyFastOnlyLargeBatchesPass() {
        String rates = "600 600 600 700 700 700 750 750 750";

        assertThat(outcome("throughput-is-high", rates, "7 2 2")).isEqualTo(Outcome.PASS);
        recordsPerRequest = 145;
        assertThat(outcome("throughput-is-high", rates, "7 2 2")).isEqualTo(Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"7 3 2, PASS", "7 6 2, FAIL", "13 9 8, PASS", "4 4 2, UNKNOWN", "18 15 11, UNKNOWN", "45 45 40, UNKNOWN"
    })
    void latencyIsJudgedAgainstTheBaselinesOfTheSameTrial(String medians, Outcome expected) {
        assertThat(outcome("latency-is-low", "50 50 50 300 300 300 400 400 400", medians))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{interceptor.classes=a.B}",
                "{compression.type=a.B}",
                "{linger.ms=-1}",
                "{linger.ms=201}",
                "{buffer.memory=1}",
                "{acks=1}",
                "{linger.ms}"
            })
    void otherSettingsNeverReachTheProducer(String shown) {
        assertThat(Tuning.parse(shown).rejectionReason()).isPresent();
    }
}
