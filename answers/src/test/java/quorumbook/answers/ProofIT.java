package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import quorumbook.repl.proof.Answer;

/** Runs every answer with servers as processes, and the model answers in containers too. */
@Tag("proof")
class ProofIT {
    /** Each of these wrong answers would pass if its kind of fault did nothing. */
    private static final List<String> ONE_FOR_EACH_FAULT = List.of(
            "kafka/acks/acks-one", // A server is killed.
            "zookeeper/quorum-loss/repeats-a-sequential-create", // A server is paused.
            "kafka/crash-recovery/relies-on-replicas", // A server loses power.
            "zookeeper/sync/trusts-its-follower", // A server lags.
            "zookeeper/persistent-watches/ignores-the-reconnection", // A server's clients are cut off.
            "zookeeper/sessions/new-client-when-disconnected", // One session is cut off.
            "zookeeper/leader-fencing/constant-token", // A session expires.
            "zookeeper/compare-and-set/takes-a-lost-write-for-done", // A request to ZooKeeper is lost.
            "zookeeper/compare-and-set/tries-again-after-every-loss", // A reply of ZooKeeper is lost.
            "kafka/idempotence/never-retries", // A request to Kafka is lost.
            "kafka/idempotence/acks-1-turns-idempotence-off", // A reply of Kafka is lost.
            "kafka/first-client/stops-at-an-empty-poll", // A client's traffic is held back.
            "kafka/transactions/restarts-when-fenced", // A client's traffic is delayed.
            "zookeeper/compare-and-set/any-version-will-do", // Another client writes between two requests.
            "zookeeper/lock/one-latch-for-all-waits", // A thread is delayed.
            "kafka/offset-commits/commits-the-batch-after-each-record", // The program is killed.
            "kafka/database-offsets/reads-the-offset-before-writing", // The program is paused, and evicted.
            "kafka/offset-commits/retries-only-the-first-failed-record", // Processing throws an exception.
            "zookeeper/configuration/renews-only-once"); // An outage outlasts the session, in the extended check.

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> modelAnswersAndAWrongAnswerForEachKindOfFault() throws IOException, InterruptedException {
        assertThat(Answers.all()).extracting(Answer::id).containsAll(ONE_FOR_EACH_FAULT);
        return shortRuns(
                Runtimes.PROCESSES, each -> isInGate(each) && !each.lab().comparesTimings());
    }

    /** The load of other tests could change these verdicts. */
    @TestFactory
    @Tag("alone")
    Stream<DynamicTest> modelAnswersThatCompareTimings() throws IOException, InterruptedException {
        return shortRuns(
                Runtimes.PROCESSES, each -> isInGate(each) && each.lab().comparesTimings());
    }

    @TestFactory
    Stream<DynamicTest> modelAnswersInContainers() throws IOException, InterruptedException {
        return shortRuns(Runtimes.CONTAINERS, Answers::isModel);
    }

    @TestFactory
    Stream<DynamicTest> otherAnswersAndExtendedChecks() throws IOException, InterruptedException {
        Predicate<Answer> passesExtended = each -> each.isRight() && each.isExtended();
        return LiveRuns.tests(
                Runtimes.PROCESSES,
                selected(passesExtended.or(each -> !isInGate(each))).toList());
    }

    private static boolean isInGate(Answer answer) {
        return Answers.isModel(answer) || ONE_FOR_EACH_FAULT.contains(answer.id());
    }

    private static Stream<DynamicTest> shortRuns(String runtime, Predicate<Answer> filter)
            throws IOException, InterruptedException {
        return LiveRuns.tests(
                runtime, selected(filter).map(Answers::withoutExtended).toList());
    }

    private static Stream<Answer> selected(Predicate<Answer> filter) {
        return Answers.selectedLabs().stream()
                .flatMap(lab -> Answers.selected(lab).stream())
                .filter(filter);
    }
}
