package quorumbook.labs.kafka.acks;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import quorumbook.labs.Patience;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Recorder;
import quorumbook.labs.history.Request;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Reach;
import quorumbook.labs.program.Report;

/** A worker that calls the learner's {@code send}. Each record that it reports as acknowledged is recorded so, even if it was not. */
final class Sender {
    /** Imposed on the program's producers, so that records also fail in a program that configures long timeouts. */
    static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(3);

    /** Records a report that does not name one of this sender's records. */
    static final Note<String> OTHER_REPORT = Note.text("strange report");

    /** Limits the waits in {@link #awaitEnd}: a program that sends one record at a time may take minutes, but not hours. */
    private static final int MAX_WAITS = 5;

    /** A buffer for about 20 records. The first records then fail and the last succeed, which exposes checking only the last send. */
    private static final String SMALL_BUFFER = ", \"buffer.memory\", 500, \"batch.size\", 500";

    private static final String CODE_FOR_FAULT_ROUND = """
        {
            quorumbook.agent.GivenKafka.atMost(java.util.Map.of("delivery.timeout.ms", {0}, "request.timeout.ms", 1000{1}));
            {2};
            report("ready");
            try { {3}; } finally { report("fates", quorumbook.agent.GivenKafka.fates("{4}")); }
        }""";

    private final Trial trial;
    private final Worker worker;
    private final String prefix;
    private final String warmUpPrefix;
    private final int count;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    Sender(Trial trial, String name, String prefix, int count) {
        this.trial = trial;
        this.prefix = prefix;
        this.warmUpPrefix = prefix.substring(0, prefix.indexOf('-') + 1) + "warm-";
        this.count = count;
        this.worker = trial.worker(name).onReport(this::record);
    }

    Worker worker() {
        return worker;
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** Starts the program. It first sends one record, so that a method that works only on its first call is detected before any fault. */
    void send() throws NotRunnableException, InterruptedException {
        worker.connectTo(new Reach("", trial.cluster().bootstrapServers()))
                .start(new Call("send", Message.of("{ {0}; {1}; }", call(warmUpPrefix, 1), call(prefix, count))));
    }

    /** Sends one record to load the classes, and then holds the worker. It bootstraps from the leader, as the followers will be paused. */
    void prepare(NodeId leader, boolean smallBuffer) throws NotRunnableException, InterruptedException {
        String java = Message.of(
                CODE_FOR_FAULT_ROUND,
                DELIVERY_TIMEOUT.toMillis(),
                smallBuffer ? SMALL_BUFFER : "",
                call(warmUpPrefix, 1),
                call(prefix, count),
                prefix);
        worker.connectTo(new Reach("", trial.cluster().client(leader).toString()))
                .holdAt(report -> report.what().equals("ready"))
                .start(new Call("send", java));
    }

    private String call(String valuePrefix, int records) {
        return Call.of("send", trial.given("topic"), valuePrefix, records).java();
    }

    private void record(Report report) {
        String value = report.value();
        if (report.what().equals("fates") && value.matches("\\d{1,6} \\d{1,6}")) {
            trial.note(
                    Round.SEND_OUTCOMES,
                    new Round.SendOutcomes(
                            worker.name(),
                            count,
                            Integer.parseInt(value.split(" ")[0]),
                            Integer.parseInt(value.split(" ")[1])));
        } else if (report.what().equals("acknowledged")
                && value.matches(Pattern.quote(prefix) + "\\d{1,6}")
                && Integer.parseInt(value.substring(prefix.length())) < count) {
            if (acknowledged.add(value)) {
                Recorder recorder = trial.bench().journal();
                recorder.end(
                        recorder.invoke(
                                worker.name(),
                                new Request(
                                        Request.What.SEND,
                                        trial.given("topic"),
                                        Optional.empty(),
                                        Optional.of(value),
                                        Map.of())),
                        Outcome.ok());
            }
        } else if (!report.what().equals("ready") && !value.startsWith(warmUpPrefix)) {
            trial.note(OTHER_REPORT, (report.what() + " " + value).strip());
        }
    }

    /** Returns whether the program ended. After a timeout, it waits again if the program has reported more records meanwhile. */
    boolean awaitEnd(Patience patience, Duration timeout) throws InterruptedException {
        int before = -1;
        for (int waits = 0; waits < MAX_WAITS && acknowledged() > before; waits++) {
            before = acknowledged();
            if (worker.awaitEnd(patience, timeout).isPresent()) {
                return true;
            }
        }
        return false;
    }
}
