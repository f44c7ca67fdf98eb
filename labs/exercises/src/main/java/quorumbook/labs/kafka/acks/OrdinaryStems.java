package quorumbook.labs.kafka.acks;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.TopicProbe;

/** Calls the learner's {@code send} with varied stems and counts, while nothing fails. */
final class OrdinaryStems {
    static final String REPORTED = "send reports each record once";
    static final String STORED = "the topic has each record once";

    private OrdinaryStems() {}

    static void run(Case run) throws Exception {
        OrdinaryData data = run.data();
        String topic = Topics.fresh(run, "stems", 1);
        Worker sender = run.worker("sender 1");
        if (data.has("the count is 0")) {
            sender.call(Call.of("send", topic, "none-", 0));
        }
        List<String> expected = new ArrayList<>();
        for (String stem : data.values()) {
            sender.call(Call.of("send", topic, stem, 2));
            expected.addAll(List.of(stem + 0, stem + 1));
        }
        List<String> reported = run.evidence().reports("acknowledged").stream()
                .map(Event.Reported::value)
                .toList();
        data.expectSame(REPORTED, expected, reported);
        data.expectSame(
                STORED,
                expected,
                TopicProbe.log(run.bench(), topic).entries().stream()
                        .map(Event.LogEntry::value)
                        .toList());
    }
}
