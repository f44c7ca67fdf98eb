package quorumbook.labs.kafka.idempotence;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Topics;

/** An idempotent producer's own retries create no duplicates. A second send by the application does. */
public final class Idempotence extends Exercise {
    static final String SIGNATURE = "void publish(String topic, List<String> values)";

    private static final String NO_FAULT = "nothing fails";
    private static final String LATE_REPLY = "a reply is late";
    private static final String LOST_REPLIES = "replies are lost";
    private static final String LOST_REQUEST = "a request is lost";
    private static final String OUTAGE = Message.of("requests are lost for over {0} s", Outage.LENGTH.toSeconds());

    public Idempotence() {
        super(named("kafka/idempotence")
                .revision(2)
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "payments-"))
                .setUp(bench -> Topics.create(bench, bench.given().value("topic"), 1))
                .search(
                        1,
                        Search.when(NO_FAULT, Payments::twoTopics),
                        Search.when(LATE_REPLY, run -> new Payments(run).delayAReply())
                                .budget(4),
                        Search.when(
                                        LOST_REPLIES,
                                        run -> new Payments(run)
                                                .lose(Disturbance.lostReply().repeated(5)))
                                .budget(8),
                        Search.when(LOST_REQUEST, run -> new Payments(run).lose(Disturbance.lostRequest()))
                                .budget(6),
                        Search.when(OUTAGE, run -> new Payments(run).loseAllRequests())
                                .startedEarly()));
    }

    @Override
    public List<Check> checks() {
        String written = "values-are-written";
        return List.of(
                check(
                        written,
                        "publish writes each value once, in order",
                        Checks.callable(SIGNATURE, Checks.completes(NO_FAULT))),
                check(
                                "waits-for-a-late-reply",
                                Message.of(
                                        "publish waits {0} s for a late reply, and writes no duplicate",
                                        Payments.LATENESS.toSeconds()),
                                Checks.completes(LATE_REPLY))
                        .after(written),
                check(
                                "no-duplicate-after-a-lost-reply",
                                "a lost reply causes no duplicate",
                                Checks.completes(LOST_REPLIES))
                        .after(written),
                check(
                                "no-gap-after-a-lost-request",
                                Message.of(
                                        "each value is written once, in order, if requests are lost for {0} s",
                                        Outage.LENGTH.toSeconds()),
                                Checks.completes(LOST_REQUEST, OUTAGE))
                        .after(written));
    }
}
