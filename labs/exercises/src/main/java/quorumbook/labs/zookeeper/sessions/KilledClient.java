package quorumbook.labs.zookeeper.sessions;

import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.io.IOException;
import java.time.Duration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Trial;

/** The experiment that tests the predictions: a client requests too short a timeout, creates an ephemeral znode, and stops sending. */
final class KilledClient {
    static final Question<Long> TIMEOUT_QUESTION =
            new Question<>("timeout-granted", "Which session timeout does the client get, in ms?", AnswerType.millis());
    static final Question<Long> DELETION_QUESTION = new Question<>(
            "gone-after",
            "The client is killed. After how many ms is its ephemeral znode gone, roughly?",
            AnswerType.millis());

    private static final Note<Long> GRANTED_MILLIS = Note.number("granted-millis");
    private static final Note<Long> DELETED_AFTER_MILLIS = Note.number("gone-after-millis");
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final long TICK_MILLIS = 500;

    private KilledClient() {}

    /** The experiment runs once, when both questions have an answer. */
    static boolean isDue(History history) {
        return history.prediction(TIMEOUT_QUESTION.id()).isPresent()
                && history.prediction(DELETION_QUESTION.id()).isPresent()
                && DELETED_AFTER_MILLIS.in(history).isEmpty();
    }

    static void runIfDue(Trial trial) throws InterruptedException {
        if (!isDue(trial.bench().history())) {
            return;
        }
        trial.phase("a client is killed");
        // Retry, because with so short a timeout the client may lose its session before it has created its znode.
        Eventually.Sight<Boolean> result = Eventually.look(TIMEOUT, () -> kill(trial), Boolean::booleanValue);
        if (!result.satisfied()) {
            throw new ClusterException(Message.of(
                    "The lab could not run its own client ({0}). Look at /cluster: does the server run?",
                    result.failure().map(Exception::getMessage).orElse("timeout")));
        }
    }

    private static boolean kill(Trial trial) throws IOException, InterruptedException, KeeperException {
        ZooKeeper observer = trial.bench().zooKeeper();
        try (ClientLinks links = ClientLinks.to(trial.cluster())) {
            ZooKeeper client =
                    new ZooKeeper(links.connectString(), trial.bench().given().number("asked"), event -> {});
            // Closing a client that cannot reach a server takes seconds, so it is closed at the end of the trial.
            trial.closeAtEnd(client);
            if (!Eventually.holds(TIMEOUT, () -> client.getState().isConnected())) {
                return false;
            }
            String path = client.create(
                    trial.given("members") + "-killed-",
                    new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.EPHEMERAL_SEQUENTIAL);
            long granted = client.getSessionTimeout();
            long killedAtNanos = System.nanoTime();
            links.to(NodeId.zk(1)).close();
            if (!Eventually.holds(TIMEOUT, () -> observer.exists(path, false) == null)) {
                return false;
            }
            trial.note(GRANTED_MILLIS, granted);
            trial.note(
                    DELETED_AFTER_MILLIS,
                    Duration.ofNanos(System.nanoTime() - killedAtNanos).toMillis());
            return true;
        }
    }

    static Verdict timeoutWasPredicted(Evidence evidence) {
        Prediction<Long> prediction = prediction(evidence, TIMEOUT_QUESTION);
        long granted = evidence.get(GRANTED_MILLIS);
        return prediction.compare(
                granted,
                "{0} ms, which is 2 ticks of {1} ms: the server raises a shorter timeout to that",
                granted,
                TICK_MILLIS);
    }

    static Verdict deletionWasPredicted(Evidence evidence) {
        Prediction<Long> prediction = prediction(evidence, DELETION_QUESTION);
        long granted = evidence.get(GRANTED_MILLIS);
        long measured = evidence.get(DELETED_AFTER_MILLIS);
        // The client's last message may have been a ping a third of the timeout before the kill, so the session can
        // expire earlier.
        long least = (granted * 2 + 2) / 3;
        long most = granted + 2 * TICK_MILLIS;
        long answer = prediction.value();
        if (least <= answer && answer <= most) {
            return prediction.right("it was gone after {0} ms", measured);
        }
        return Math.min(measured, least) <= answer && answer <= Math.max(measured, most)
                ? unknownThen(
                        "/reset, and try again when the machine is less busy",
                        "the server took {0} ms for a timeout of {1} ms: it was too busy",
                        measured,
                        granted)
                : prediction
                        .wrong()
                        .actual(
                                "the right answer is {0} to {1} ms: the timeout of {2} ms runs from the client's last message and ends with a tick",
                                least, most, granted);
    }

    private static Prediction<Long> prediction(Evidence evidence, Question<Long> question) {
        Deadline deadline = Deadline.within(evidence.before(GRANTED_MILLIS), "the client is killed");
        Event.Predicted answer =
                question.lastAnswer(evidence, deadline).orElseThrow(() -> stopWith(question.unanswered(evidence)));
        if (!evidence.has(DELETED_AFTER_MILLIS) && !isDue(evidence.history())) {
            throw stopWith(skipped("the client is killed once both questions are answered"));
        }
        require(evidence.has(DELETED_AFTER_MILLIS), "the client was not killed yet");
        return question.read(evidence, answer);
    }
}
