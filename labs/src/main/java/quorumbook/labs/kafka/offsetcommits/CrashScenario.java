package quorumbook.labs.kafka.offsetcommits;

import static quorumbook.labs.kit.WorkerGroup.PROCESSED;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;

/** Kills one of the learner's two consumers while it processes a record, and lets a successor continue. */
final class CrashScenario {
    static final String LEAST_READS = "atLeastOnce reads a topic";
    static final String LEAST_COMMITS = "atLeastOnce has processed offsets 0 to 4";
    static final String LEAST_CRASHES = "atLeastOnce crashes";
    static final String MOST_READS = "atMostOnce reads offsets 0 to 4";
    static final String MOST_CRASHES = "atMostOnce crashes";

    static final Note<List<String>> BATCH = Note.words("batch of the crash", " ");
    static final Note<String> INTERRUPTED = Note.text("killed while processing");
    static final Note<String> COMMITTED = Note.text("committed offset at the crash");

    private static final int BATCH_SIZE = 5;

    /** Longer than the default of auto.commit.interval.ms. */
    private static final Duration SLOW_RECORD = Duration.ofSeconds(6);

    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(12);

    /** A commit that the program does not wait for is still in the proxy for this long. */
    private static final Duration DELAY = Duration.ofMillis(600);

    private final Trial trial;
    private final String method;
    private final String topic;
    private final WorkerGroup group;
    private final Worker first;

    /** Each value ends with its offset: two batches, and one record that is written after the crash. */
    private final List<String> values;

    private CrashScenario(Trial trial, String method, String purpose) throws Exception {
        this.trial = trial;
        this.method = method;
        this.topic = Topics.fresh(trial, purpose, 1);
        this.group = new WorkerGroup(trial, topic);
        this.first = group.member(method + " 1");
        String stem = "order" + (10 + trial.random().nextInt(90));
        this.values = IntStream.rangeClosed(0, 2 * BATCH_SIZE)
                .mapToObj(offset -> stem + "-" + offset)
                .toList();
    }

    static void run(Trial trial) throws Exception {
        trial.phase(LEAST_READS);
        CrashScenario least = new CrashScenario(trial, "atLeastOnce", "least");
        least.readFirstBatch();
        trial.phase(LEAST_COMMITS);
        least.awaitCommit();
        trial.phase(LEAST_CRASHES);
        least.crashInTheMiddleOfABatch();
        trial.closeWorkers();

        trial.phase(MOST_READS);
        CrashScenario most = new CrashScenario(trial, "atMostOnce", "most");
        most.readFirstBatch();
        most.awaitCommit();
        trial.phase(MOST_CRASHES);
        most.crashAtTheStartOfABatch();
    }

    private void readFirstBatch() throws Exception {
        List<String> batch = values.subList(0, BATCH_SIZE);
        append(batch);
        first.start(Call.of(method, topic, group.id()));
        group.awaitProcessed(batch);
    }

    private void awaitCommit() throws Exception {
        group.await("the committed offset", Integer.toString(BATCH_SIZE), COMMIT_TIMEOUT, this::committedAsText);
        group.record();
    }

    /** In the middle, so that a commit of the whole batch after its first record is too early as well. */
    private void crashInTheMiddleOfABatch() throws Exception {
        int offset = BATCH_SIZE + 2;
        holdAtOneOf(List.of(values.get(offset)));
        // A program that polls on while another thread processes gets the time for an automatic commit.
        trial.bench().patience().quiet(SLOW_RECORD, () -> committed().orElse(0) > offset);
        crash();
        group.forget(values.get(offset));
        startSuccessor();
        // A thread pool may finish the last record before the others.
        trial.bench().patience().quiet(Duration.ofSeconds(2), () -> group.hasProcessed(values));
    }

    private void crashAtTheStartOfABatch() throws Exception {
        ClientLink link = first.link(NodeId.kafka(1));
        trial.during(new Fault.ClientsDelayed(link, DELAY), () -> {
            holdAtOneOf(secondBatch());
            // This drops what is still on its way.
            link.close();
        });
        crash();
        startSuccessor();
    }

    private void holdAtOneOf(List<String> chosen) throws Exception {
        first.holdAt(report -> report.what().equals(PROCESSED) && chosen.contains(report.value()));
        trial.note(BATCH, secondBatch());
        append(secondBatch());
        String expected = "being processed";
        group.await(chosen.get(0), expected, Worker.CALL_TIMEOUT, () -> first.isHeld() ? expected : "not reported");
        trial.note(INTERRUPTED, group.lastReport(first, PROCESSED).orElseThrow());
    }

    private void crash() throws Exception {
        group.crash(first, member -> true);
        group.record();
        trial.note(COMMITTED, committedAsText());
    }

    /** The new record shows when the successor has passed all that it is going to repeat. */
    private void startSuccessor() throws Exception {
        List<String> last = List.of(values.get(2 * BATCH_SIZE));
        append(last);
        group.member(method + " 2").start(Call.of(method, topic, group.id()));
        group.awaitProcessed(last);
    }

    private List<String> secondBatch() {
        return values.subList(BATCH_SIZE, 2 * BATCH_SIZE);
    }

    private void append(List<String> batch) throws Exception {
        Topics.append(trial.bench(), topic, 1, batch);
    }

    private OptionalLong committed() throws Exception {
        return group.state().committed(new TopicPartition(topic, 0));
    }

    private String committedAsText() throws Exception {
        OptionalLong offset = committed();
        return offset.isPresent() ? Long.toString(offset.getAsLong()) : "nothing is committed";
    }
}
