package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;

/**
 * Judges revision 1 of {@code kafka/many-clients}, which recorded only how the broker treated the trial's clients.
 *
 * <p>The exercise duplicates these three judges on purpose. Do not share or synchronize the code: the exercise's judges may change, but
 * these must keep giving the same verdicts for stored histories.
 */
final class ManyClientsJudges {
    private static final int CLIENTS = 2_000;
    private static final int SUFFICIENT_LIMIT = CLIENTS + 100;
    private static final long QUOTA_WINDOW_MILLIS = 8_000;
    private static final String BURST_PHASE = "two clients send 3 MB each";
    private static final String CONNECT_PHASE = "2,000 clients connect";
    private static final Note<Long> DELAY = Note.number("throttle time of ");
    private static final Note<Long> BURST_MILLIS = Note.number("duration of the noisy burst");
    private static final Note<Long> LIMIT = Note.number("connection limit");
    private static final Note<Long> SERVED = Note.number("clients served");
    private static final Note<Long> CONNECTION_COUNT = Note.number("connections counted by the broker");

    private ManyClientsJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "others-are-not-throttled", ManyClientsJudges::othersAreNotThrottled,
                "all-clients-are-served", ManyClientsJudges::allAreServed,
                "noisy-client-is-throttled", ManyClientsJudges::noisyIsThrottled);
    }

    private static Verdict othersAreNotThrottled(Evidence evidence) {
        Evidence phase = evidence.phase(BURST_PHASE);
        long delay = phase.get(DELAY.of("app"));
        return delay == 0
                ? pass("an ordinary client sent 3 MB without a delay")
                : phase.expected("only {0} has a quota", evidence.given("noisy"))
                        .see("kafka-configs --describe --entity-type clients")
                        .actual(
                                "another client was told to wait {0} ms. A default quota, or one for a user, applies to every client",
                                delay);
    }

    private static Verdict allAreServed(Evidence evidence) {
        Evidence phase = evidence.phase(CONNECT_PHASE);
        long served = phase.get(SERVED);
        if (served < CLIENTS) {
            require(
                    phase.get(LIMIT) < SUFFICIENT_LIMIT,
                    "only {0} clients were served although the broker allows {1}. Is the machine busy, or ulimit -n low?",
                    served,
                    phase.get(LIMIT));
            return phase.expected("2,000 connections at once")
                    .see("/logs kafka1")
                    .at(SERVED)
                    .actual(
                            "the broker took {0}. Its limit is {1}, and that includes the prompt's own connections",
                            served, phase.get(LIMIT));
        }
        require(
                phase.get(CONNECTION_COUNT) >= CLIENTS,
                "the broker's metrics showed only {0} connections",
                phase.get(CONNECTION_COUNT));
        return pass("the broker counted {0} connections, and answered each of the 2,000", phase.get(CONNECTION_COUNT));
    }

    private static Verdict noisyIsThrottled(Evidence evidence) {
        Evidence phase = evidence.phase(BURST_PHASE);
        long delay = phase.get(DELAY.of("noisy"));
        if (delay > 0) {
            return pass("the broker told {0} to wait {1} ms", evidence.given("noisy"), delay);
        }
        require(
                phase.get(BURST_MILLIS) < QUOTA_WINDOW_MILLIS,
                "the machine is too busy: the noisy client was too slow to exceed a quota");
        return phase.expected("client {0} is throttled above 204800 bytes per second", evidence.given("noisy"))
                .see("kafka-configs --describe --entity-type clients")
                .actual("it wrote 3 MB in {0} ms, and the broker did not slow it down", phase.get(BURST_MILLIS));
    }
}
