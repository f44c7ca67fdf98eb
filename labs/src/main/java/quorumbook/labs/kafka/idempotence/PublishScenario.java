package quorumbook.labs.kafka.idempotence;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.TopicProbe;

/** Calls the learner's publish while replies are late or lost. Each phase has its own topic, which is read at its end. */
final class PublishScenario {
    static final String NO_FAULT = "nothing fails";
    static final String LATE_REPLY = "a reply is late";
    static final String LOST_REPLIES = "replies are lost";
    static final String LOST_REQUEST = "a request is lost";

    static final Note<List<String>> VALUES = Note.words("values to publish", " ");

    private static final int VALUES_PER_CALL = 3;
    private static final int REPLIES_TO_LOSE = 5;

    /** Longer than the starter file waits before it sends a record again. */
    private static final Duration LATENESS = Duration.ofSeconds(4);

    private final Trial trial;
    private final Bench bench;
    private final Worker producer;
    private final ClientLink link;
    private final List<String> values = new ArrayList<>();
    private String topic = "";

    PublishScenario(Trial trial) {
        this.trial = trial;
        this.bench = trial.bench();
        this.producer = trial.worker("producer");
        this.link = producer.link(NodeId.kafka(1));
    }

    void run() throws Exception {
        phase(NO_FAULT, "plain", () -> {
            producer.call(nextCall());
            // Whether publish waits is the subject of the next phase.
            bench.patience()
                    .holds(Worker.REACTION_TIMEOUT, () -> log().entries().size() >= values.size());
        });
        if (log().entries().isEmpty()) {
            // No fault can apply to a program that sends nothing.
            return;
        }
        phase(LATE_REPLY, "late", () -> {
            trial.during(new Fault.ReplyHeld(link, RequestKind.PRODUCE, ""), this::publishWhileReplyIsHeld);
            producer.awaitReturn();
        });
        phase(LOST_REPLIES, "replies", () -> {
            for (int lost = 0; lost < REPLIES_TO_LOSE; lost++) {
                trial.during(new Fault.LostReply(link, RequestKind.PRODUCE), () -> producer.call(nextCall()));
            }
        });
        phase(
                LOST_REQUEST,
                "request",
                () -> trial.during(
                        new Fault.LostRequest(link, RequestKind.PRODUCE, ""), () -> producer.call(nextCall())));
    }

    private void phase(String name, String purpose, Trial.Action calls) throws Exception {
        trial.phase(name);
        topic = Topics.fresh(trial, purpose, 1);
        values.clear();
        calls.run();
        trial.note(VALUES, values);
        bench.note(log());
    }

    private void publishWhileReplyIsHeld() throws Exception {
        long before = link.requests(RequestKind.PRODUCE);
        producer.start(nextCall());
        bench.patience()
                .holds(
                        Worker.CALL_TIMEOUT,
                        () -> link.holdsReply() || producer.end().isPresent());
        bench.patience().quiet(LATENESS, () -> producer.end().isPresent());
        if (producer.end().isEmpty()) {
            return;
        }
        producer.awaitReturn();
        // A program that bypasses the proxy may have had its reply. The fault then has no proof, and the verdict is
        // unknown.
        if (bench.patience().holds(Worker.REACTION_TIMEOUT, () -> link.requests(RequestKind.PRODUCE) > before)) {
            trial.record(at -> new Event.Awaited(
                    at,
                    producer.name(),
                    "publish(…)",
                    "still waiting",
                    "it has returned, although the broker has acknowledged none of its records",
                    Optional.empty()));
            trial.continueIf(false);
        }
    }

    private Call nextCall() {
        List<String> next = new ArrayList<>();
        for (int count = 0; count < VALUES_PER_CALL; count++) {
            // The letter shows the order of the values, and the number differs between trials.
            next.add(Message.of(
                    "{0}{1}",
                    (char) ('a' + values.size() + count), 10 + trial.random().nextInt(90)));
        }
        values.addAll(next);
        String list = Call.of("java.util.Arrays.asList", next.toArray()).java();
        return new Call("publish", Message.of("publish(\"{0}\", new java.util.ArrayList<>({1}))", topic, list));
    }

    private Event.LogSeen log() throws Exception {
        return TopicProbe.log(bench, topic);
    }
}
