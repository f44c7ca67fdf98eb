package quorumbook.labs.kafka.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Judging;

/** The orders of events that a live run cannot force, or for which it would have to restart three brokers. */
class MaintenanceTest {
    private final Maintenance lab = new Maintenance();
    private final Given given = lab.given(1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:restarted BEHIND IN_SYNC 2:stopped                | PASS    | back in sync before
            1:restarted IN_SYNC BEHIND 2:stopped                | PASS    | back in sync before
            2:restarted BEHIND 2:stopped                        | PASS    | back in sync before
            IN_SYNC 1:restarted 2:restarted IN_SYNC             | FAIL    | kafka1 was not back in sync
            1:restarted CHANGING 2:stopped                      | FAIL    | kafka1 was not back in sync
            1:restarted IN_SYNC 1:restarted BEHIND 2:stopped    | FAIL    | kafka1 was not back in sync
            1:stopped minute 1:started BEHIND 2:stopped         | FAIL    | kafka1 was not back in sync
            1:stopped minute BEHIND 2:stopped                   | FAIL    | kafka1 was still down
            1:restarted NO_ANSWER 2:stopped                     | UNKNOWN | did not tell the lab
            1:restarted minute BEHIND 2:stopped                 | UNKNOWN | did not catch up
            """)
    void onlyTheLearnersHasteCountsAsStoppingTooSoon(String steps, Outcome outcome, String cause) {
        Judge judge = ProcedureChecks::othersWereInSync;
        History history = history("replicas:3 " + steps);

        Verdict verdict = judge.verdict(Evidence.of(history));

        assertThat(verdict.outcome()).isEqualTo(outcome);
        assertThat(verdict.toString()).contains(cause);
        assertThat(lab.reasonToReset(history, Optional.empty()).isPresent()).isEqualTo(outcome == Outcome.FAIL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            minimum:1 replicas:3 minimum:2 1:stopped | PASS    | false
            minimum:1                                | FAIL    | false
            replicas:3 minimum:3                     | FAIL    | false
            1:restarted replicas:3                   | FAIL    | true
            replicas:3 1:stopped minimum:1 minimum:2 | FAIL    | true
            replicas:3 1:stopped minimum:3 minimum:2 | FAIL    | true
            replicas:3 1:restarted replicas:2        | FAIL    | true
            NO_ANSWER 1:stopped replicas:3           | UNKNOWN | false
            """)
    void theSettingsCountFromTheFirstShutdownOn(String steps, Outcome outcome, boolean needsReset) {
        History history = history(steps);

        assertThat(Judging.verdict(lab, "topics-were-prepared", history).outcome())
                .isEqualTo(outcome);
        assertThat(lab.reasonToReset(history, Optional.empty()).isPresent()).isEqualTo(needsReset);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1:restarted IN_SYNC 2:restarted | brokers-were-restarted | kafka3 was not restarted    | false
            1:stopped                       | brokers-were-restarted | kafka1 is still stopped     | false
            1:paused 1:resumed              | brokers-were-restarted | kafka1 paused               | true
            controller:restarted            | brokers-were-restarted | controller1 restarted       | true
            app                             | brokers-were-restarted | you stopped the application | true
            1:stopped 1:wiped               | disk-was-replaced      | kafka1 wiped                | true
            """)
    void aMissingOrForbiddenStepIsNamed(String steps, String check, String cause, boolean needsReset) {
        History history = history("replicas:3 " + steps);

        Verdict verdict = Judging.verdict(lab, check, history);

        assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
        assertThat(verdict.toString()).contains(cause);
        assertThat(lab.reasonToReset(history, Optional.empty()).isPresent()).isEqualTo(needsReset);
    }

    @Test
    void unreadTopicsAreUnknownUnlessAMistakeExplainsIt() {
        assertThat(Judging.verdict(lab, "records-survive", history("1:restarted unread"))
                        .outcome())
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(Judging.verdict(lab, "records-survive", history("1:restarted 2:restarted unread"))
                        .outcome())
                .isEqualTo(Outcome.SKIPPED);
    }

    /** The steps follow the lab's set-up. The settings are those of the payments, and a number stands for a broker. */
    private History history(String steps) {
        Instant at = Instant.EPOCH;
        String payments = given.value("payments");
        List<Event> events = new ArrayList<>();
        for (String topic : Shop.topics(given)) {
            events.add(IsrProbe.REPLICAS.of(topic).event(at, topic.equals(payments) ? 2L : 3L));
            events.add(IsrProbe.MIN_INSYNC_REPLICAS.of(topic).event(at, 2L));
        }
        for (String step : steps.split(" ", -1)) {
            String[] parts = step.split(":", -1);
            switch (parts[0]) {
                case "minute" -> at = at.plusSeconds(60);
                case "app" -> events.add(Shop.STOPPED.event(at, true));
                case "unread" -> events.add(new Event.Noted(at, "not running", ""));
                case "replicas" -> events.add(IsrProbe.REPLICAS.of(payments).event(at, Long.valueOf(parts[1])));
                case "minimum" ->
                    events.add(IsrProbe.MIN_INSYNC_REPLICAS.of(payments).event(at, Long.valueOf(parts[1])));
                case "controller" -> events.add(done(at, NodeId.controller(1), parts[1]));
                case "1", "2" -> events.add(done(at, NodeId.kafka(Integer.parseInt(parts[0])), parts[1]));
                default -> events.add(IsrProbe.STATUS.event(at, IsrProbe.Status.valueOf(step)));
            }
        }
        return new History(given, events);
    }

    private static Event done(Instant at, NodeId node, String verb) {
        return new Event.Done(at, new Proof(node, verb, at, List.of("seen")));
    }
}
