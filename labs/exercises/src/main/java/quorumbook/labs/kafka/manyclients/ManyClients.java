package quorumbook.labs.kafka.manyclients;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.probe.MetricsProbe;

/** The learner configures one broker for 2,000 concurrent clients: a higher connection limit, and a quota for one noisy client. */
public final class ManyClients extends Exercise {
    private static final int CLIENTS = 2_000;
    private static final int INITIAL_CONNECTION_LIMIT = 500;

    /** The connections of the prompt and of the trial count towards the broker's connection limit too. */
    private static final int SUFFICIENT_CONNECTION_LIMIT = CLIENTS + 100;

    /** Enough to exceed the quota: it is averaged over 11 s, so a quota of 200 KB/s allows 2.25 MB at once. */
    private static final int BURST_BYTES = 3_000_000;

    private static final long REQUIRED_QUOTA = 204_800;
    private static final long QUOTA_WINDOW_MILLIS = 8_000;
    private static final List<Integer> CLIENT_COUNTS = List.of(20, 200, CLIENTS);
    private static final NodeId BROKER = NodeId.kafka(1);
    private static final String BURST_PHASE = "two clients send 3 MB each";
    private static final String CONNECT_PHASE = "2,000 clients connect";
    private static final Note<Long> DELAY = Note.number("throttle time of ");
    private static final Note<Long> BURST_MILLIS = Note.number("duration of the noisy burst");
    private static final Note<Long> LIMIT = Note.number("connection limit");
    private static final Note<Long> HIGHEST_LIMIT = Note.number("highest connection limit of any address");
    private static final Note<Long> QUOTA = Note.number("write quota of ");
    private static final Note<Long> SERVED = Note.number("clients served");
    private static final Note<Long> CONNECTION_COUNT = Note.number("connections counted by the broker");
    private static final Note<Measurement> RUN = Measurement.note("run with clients: ");

    public ManyClients() {
        super(named("kafka/many-clients")
                .revision(2)
                .on(KRaft.combined(1)
                        .with(ServerSettings.DEFAULT
                                .atFullSpeed()
                                .with("max.connections.per.ip", INITIAL_CONNECTION_LIMIT)
                                .withMetrics("kafka.server:type=socket-server-metrics,listener=CLIENT,*")))
                .given(draw -> draw.word("noisy", "importer-").word("events", "events-"))
                .experiment(ManyClients::script));
    }

    private static void script(Trial trial) throws Exception {
        Admin admin = trial.bench().admin();
        String topic = trial.given("events") + "-" + trial.number();
        Uuid id = admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .topicId(topic)
                .get();
        trial.closeAtEnd(() -> admin.deleteTopics(List.of(topic)).all().get());
        MetadataLog.isKnownToAll(admin, Duration.ofSeconds(10));
        Traffic traffic = new Traffic(topic, id);
        Endpoint broker = trial.cluster().client(BROKER);
        try (Connections clients = new Connections(broker, "app")) {
            // Write a first record for the reading clients. The new partition may need a moment before it accepts
            // writes.
            Eventually.holds(
                    Duration.ofSeconds(10),
                    () -> clients.growTo(1) == 1
                            && traffic.readAndWrite(clients, 1).served() == 1);
            trial.phase(BURST_PHASE);
            long delay = burst(traffic, broker, "app-" + trial.number());
            trial.note(DELAY.of("app"), delay);
            long startNanos = System.nanoTime();
            trial.note(DELAY.of("noisy"), burst(traffic, broker, trial.given("noisy")));
            trial.note(BURST_MILLIS, (System.nanoTime() - startNanos) / 1_000_000);
            long quota = WriteQuotas.of(admin, "app-" + trial.number());
            trial.note(QUOTA.of("app"), quota);
            trial.note(QUOTA.of("noisy"), WriteQuotas.of(admin, trial.given("noisy")));
            if (delay > 0 || quota != WriteQuotas.NONE) {
                // Skip the 2,000 clients, because they would be throttled. Record the limits anyway, since a raised
                // limit earns points.
                noteLimits(trial);
                return;
            }

            trial.phase(CONNECT_PHASE);
            noteLimits(trial);
            for (int size : CLIENT_COUNTS) {
                Traffic.Result result = traffic.readAndWrite(clients, clients.growTo(size));
                trial.note(SERVED, (long) result.served());
                if (result.served() < size) {
                    return;
                }
                trial.note(RUN.of(size), result.measurement());
            }
            Eventually.look(
                            Duration.ofSeconds(5),
                            () -> MetricsProbe.sum(trial.cluster(), BROKER, "", "connection-count")
                                    .orElse(0.0),
                            count -> count >= CLIENTS)
                    .last()
                    .ifPresent(count -> trial.note(CONNECTION_COUNT, Math.round(count)));
        }
    }

    private static long burst(Traffic traffic, Endpoint broker, String clientId) throws InterruptedException {
        try (Connections connection = new Connections(broker, clientId)) {
            if (connection.growTo(1) == 0) {
                throw new ClusterException(
                        "The broker refused a connection. Are its limits very low? /reset restores them.");
            }
            return traffic.burst(connection, BURST_BYTES);
        }
    }

    /** Records the connection limits. The client address that the broker sees depends on the runtime, so any override may apply. */
    private static void noteLimits(Trial trial) throws ExecutionException, InterruptedException {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        Config config = Objects.requireNonNull(trial.bench()
                .admin()
                .describeConfigs(List.of(broker))
                .all()
                .get()
                .get(broker));
        long total = Long.parseLong(config.get("max.connections").value());
        long perAddress = Long.parseLong(config.get("max.connections.per.ip").value());
        long highest = Stream.of(
                        config.get("max.connections.per.ip.overrides").value().split(","))
                .filter(override -> !override.isBlank())
                .mapToLong(override -> Long.parseLong(
                        override.substring(override.lastIndexOf(':') + 1).strip()))
                .reduce(perAddress, Math::max);
        trial.note(LIMIT, Math.min(total, perAddress));
        trial.note(HIGHEST_LIMIT, Math.min(total, highest));
    }

    /** One file for each connection, plus the jars and logs that the JVMs have open. */
    @Override
    public int openFiles() {
        return CLIENTS + 300;
    }

    @Override
    public List<String> measurements(History history) {
        History trial = Evidence.of(history).lastTrial().history();
        Map<String, Measurement> runs = new LinkedHashMap<>();
        CLIENT_COUNTS.forEach(size -> RUN.of(size)
                .in(trial)
                .ifPresent(run -> runs.put(Message.of("{0} clients", Measurement.grouped(size)), run)));
        List<String> lines = new ArrayList<>(Measurement.chart("half write, half read", runs, Measurement::p50Micros));
        CONNECTION_COUNT
                .in(trial)
                .ifPresent(count -> lines.add(
                        Message.of("The broker's connection-count metric showed {0}.", Measurement.grouped(count))));
        return lines;
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Predicate<Evidence> hasQuota = e -> e.get(QUOTA.of("noisy")) != WriteQuotas.NONE;
        return Optional.of(new PartialCredit()
                .shares(9, "all-clients-are-served")
                .shares(8, "noisy-client-is-throttled")
                .harmless(3, "others-are-not-throttled")
                .onlyAfter("others-are-not-throttled", hasQuota, "the noisy client has no quota either")
                .part("noisy-client-is-throttled", hasQuota)
                .parts(
                        "all-clients-are-served",
                        List.of(INITIAL_CONNECTION_LIMIT + 1, CLIENTS, SUFFICIENT_CONNECTION_LIMIT),
                        (e, least) -> e.get(HIGHEST_LIMIT) >= least));
    }

    @Override
    public List<Check> checks() {
        String othersNotThrottledId = "others-are-not-throttled";
        return List.of(
                safety(othersNotThrottledId, "an ordinary client is not throttled", ManyClients::othersHaveNoQuota)
                        .onFailure("A quota also limits the ordinary clients."),
                check(
                                "all-clients-are-served",
                                "2,000 clients read and write at once",
                                ManyClients::allAreServedWithSpareConnections)
                        .onFailure("The broker does not accept enough connections.")
                        .after(othersNotThrottledId),
                check(
                                "noisy-client-is-throttled",
                                "the noisy client is held to 200 KB/s",
                                ManyClients::noisyHasItsQuota)
                        .onFailure("The noisy client does not have a quota of 200 KB/s.")
                        .after(othersNotThrottledId));
    }

    private static Verdict othersHaveNoQuota(Evidence evidence) {
        Evidence phase = evidence.phase(BURST_PHASE);
        long quota = phase.get(QUOTA.of("app"));
        return quota == WriteQuotas.NONE
                ? othersAreNotThrottled(evidence)
                : phase.expected("only {0} has a quota for writing", evidence.given("noisy"))
                        .see("kafka-configs --describe --entity-type clients")
                        .actual(
                                "other clients may write only {0} bytes per second. A default quota, or one for a user, applies to every client",
                                quota);
    }

    private static Verdict allAreServedWithSpareConnections(Evidence evidence) {
        Verdict served = allAreServed(evidence);
        long limit = evidence.phase(CONNECT_PHASE).get(HIGHEST_LIMIT);
        return served instanceof Verdict.Pass && limit < SUFFICIENT_CONNECTION_LIMIT
                ? evidence.expected("the broker takes 2,000 connections, and has room for 100 more")
                        .see("kafka-configs --describe --entity-type brokers --entity-name 1")
                        .actual("its limit is {0}", limit)
                : served;
    }

    /** Accepts a somewhat lower quota than required, such as 200000. A far lower quota means that the learner used the wrong unit. */
    private static Verdict noisyHasItsQuota(Evidence evidence) {
        long quota = evidence.phase(BURST_PHASE).get(QUOTA.of("noisy"));
        return quota == WriteQuotas.NONE || (quota >= REQUIRED_QUOTA / 2 && quota <= REQUIRED_QUOTA)
                ? noisyIsThrottled(evidence)
                : evidence.expected(
                                "client {0} may write {1} bytes per second", evidence.given("noisy"), REQUIRED_QUOTA)
                        .see("kafka-configs --describe --entity-type clients")
                        .actual("its quota is {0} bytes per second", quota);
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
                    phase.get(LIMIT) < SUFFICIENT_CONNECTION_LIMIT,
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
