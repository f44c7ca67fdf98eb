package quorumbook.labs.kafka.throughput;

import static quorumbook.labs.kit.Verdicts.firstFailure;
import static quorumbook.labs.kit.Verdicts.firstFailureOf;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;

/**
 * The learner tunes one producer for throughput, and another for latency. Each is compared with the defaults and with a tuned reference
 * producer in the same trial, so the verdict does not depend on the speed of the machine.
 */
public final class Throughput extends Exercise {
    private static final String SETTINGS_PHASE = "the settings are read";
    private static final String FULL_SPEED = "records are sent as fast as possible";
    private static final String ONE_AT_A_TIME = "records are sent one at a time";
    private static final List<String> METHODS = List.of("forThroughput", "forLatency");
    private static final int ROUNDS = 3;
    private static final Note<Measurement> RUN = Measurement.note("run of ");

    private static final Note<Long> PER_REQUEST = Note.number("records per request of ");

    private enum Producer {
        DEFAULTS,
        LEARNERS,
        REFERENCE
    }

    private static final Claim ALLOWED = Claim.of(
                    "settings-are-allowed",
                    "both methods return settings that keep acks=all",
                    Throughput::judgeSettingsAllowed)
            .onFailure("Your code returned settings that this exercise does not allow.")
            .calling("forThroughput() and forLatency()");
    private static final Claim THROUGHPUT = Claim.of(
                    "throughput-is-high",
                    "your throughput is closer to a tuned producer's than to the defaults",
                    evidence -> firstFailure(
                            () -> judgeSettingsAllowed(evidence, "forThroughput"), () -> judgeThroughput(evidence)))
            .onFailure("The throughput with your settings is too low.")
            .after(ALLOWED);
    private static final Claim LATENCY = Claim.of(
                    "latency-is-low",
                    "your latency is closer to a tuned producer's than to the defaults",
                    evidence -> firstFailure(
                            () -> judgeSettingsAllowed(evidence, "forLatency"), () -> judgeLatency(evidence)))
            .onFailure("The latency with your settings is too high.")
            .after(ALLOWED);

    public Throughput() {
        super(named("kafka/throughput")
                .on(KRaft.combined(3)
                        .with(ServerSettings.DEFAULT.atFullSpeed().with("replica.lag.time.max.ms", 30_000)))
                .given(draw -> draw.word("events", "events-"))
                .program(1, ALLOWED, THROUGHPUT, LATENCY)
                .script(trial -> measure(trial, METHODS)));
    }

    /** The starter code's empty settings are allowed, so the claim ALLOWED alone earns no points. */
    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, THROUGHPUT, LATENCY)
                .shares(2, ALLOWED)
                .script(trial -> measure(trial, List.of("forThroughput")), THROUGHPUT)
                .script(trial -> measure(trial, List.of("forLatency")), LATENCY)
                .onlyWith(ALLOWED, THROUGHPUT, LATENCY));
    }

    private static void measure(Trial trial, List<String> methods) throws Exception {
        trial.phase(SETTINGS_PHASE);
        Worker worker = trial.worker("program");
        Map<String, Tuning> learnerTuning = new HashMap<>();
        for (String method : methods) {
            learnerTuning.put(
                    method,
                    Tuning.parse(worker.call(Call.of(method).as("new java.util.TreeMap<Object, Object>({0})"))));
        }
        trial.closeWorkers();
        if (learnerTuning.values().stream()
                .anyMatch(tuning -> tuning.rejectionReason().isPresent())) {
            return;
        }

        try (Benchmark benchmark = new Benchmark(trial, trial.given("events") + "-" + trial.number())) {
            if (learnerTuning.containsKey("forThroughput")) {
                measureThroughput(trial, benchmark, learnerTuning.get("forThroughput"));
            }
            if (learnerTuning.containsKey("forLatency")) {
                measureLatency(trial, benchmark, learnerTuning.get("forLatency"));
            }
        }
    }

    private static void measureThroughput(Trial trial, Benchmark benchmark, Tuning learnerTuning) throws Exception {
        boolean isFirst = !Evidence.of(trial.bench().history()).has(RUN.of(Producer.DEFAULTS));
        trial.phase(FULL_SPEED);
        // These warm-up runs are not recorded. The JIT compilers need them, above all on new brokers.
        for (int round = 0; round < (isFirst ? 4 : 1); round++) {
            benchmark.sendAtFullSpeed(Tuning.DEFAULTS);
            benchmark.sendAtFullSpeed(round % 3 == 0 ? Tuning.BATCHING : Tuning.DEFAULTS);
        }
        List<Tuning> tunings = List.of(Tuning.DEFAULTS, learnerTuning, Tuning.BATCHING);
        for (int round = 0; round < ROUNDS; round++) {
            for (Producer producer : Producer.values()) {
                Benchmark.FullSpeedResult result = benchmark.sendAtFullSpeed(tunings.get(producer.ordinal()));
                trial.note(RUN.of(producer), result.measurement());
                trial.note(PER_REQUEST.of(producer), result.recordsPerRequest());
            }
        }
    }

    private static void measureLatency(Trial trial, Benchmark benchmark, Tuning learnerTuning) throws Exception {
        trial.phase(ONE_AT_A_TIME);
        List<Measurement> runs = benchmark.sendOneAtATime(List.of(Tuning.DEFAULTS, learnerTuning, Tuning.IMMEDIATE));
        Stream.of(Producer.values()).forEach(producer -> trial.note(RUN.of(producer), runs.get(producer.ordinal())));
    }

    /** Allows for much traffic, because grading a submission repeats the learner's runs of kafka-producer-perf-test. */
    @Override
    public int trafficMegabytes() {
        return 1024;
    }

    @Override
    public int diskMegabytes() {
        return 120;
    }

    @Override
    public boolean comparesTimings() {
        return true;
    }

    @Override
    public List<String> measurements(History history) {
        Evidence trial = Evidence.of(history).lastTrial();
        if (trial.events(RUN.of(Producer.REFERENCE)).size() <= ROUNDS) {
            return List.of();
        }
        return Stream.concat(
                        Measurement.chart(
                                "as fast as possible", medians(trial.phase(FULL_SPEED)), Measurement::perSecond)
                                .stream(),
                        Measurement.chart("one at a time", medians(trial.phase(ONE_AT_A_TIME)), Measurement::p50Micros)
                                .stream())
                .toList();
    }

    private static Map<String, Measurement> medians(Evidence phase) {
        Map<String, Measurement> rows = new LinkedHashMap<>();
        rows.put("Kafka's defaults", median(phase, Producer.DEFAULTS));
        rows.put("your settings", median(phase, Producer.LEARNERS));
        rows.put("the lab's tuning", median(phase, Producer.REFERENCE));
        return rows;
    }

    /** The producer's runs, sorted from slow to fast. */
    private static List<Measurement> runs(Evidence phase, Producer producer) {
        Note<Measurement> note = RUN.of(producer);
        return phase.events(note).stream()
                .map(note::read)
                .sorted(Comparator.comparingLong(Measurement::perSecond))
                .toList();
    }

    private static Measurement median(Evidence phase, Producer producer) {
        List<Measurement> runs = runs(phase, producer);
        return require(runs.stream().skip(runs.size() / 2).findFirst(), "a run was not recorded");
    }

    private static Verdict judgeSettingsAllowed(Evidence evidence) {
        return firstFailureOf(METHODS, method -> judgeSettingsAllowed(evidence, method));
    }

    private static Verdict judgeSettingsAllowed(Evidence evidence, String method) {
        Event.Called call = callOf(evidence, method);
        Optional<String> rejectionReason = Tuning.parse(call.value()).rejectionReason();
        if (rejectionReason.isPresent()) {
            return evidence.expected("{0}() returns only settings that the lesson lists", method)
                    .see("/edit")
                    .at(call)
                    .actual("{0}", rejectionReason.get());
        }
        return pass("the settings are allowed");
    }

    /**
     * The goal is the geometric mean of the default and the reference producer's throughput. The check passes if the learner's median run
     * reaches the goal, and fails only if all of the learner's runs are below the goal. A machine on which the two baselines are close has
     * a separate rule.
     */
    private static Verdict judgeThroughput(Evidence evidence) {
        Evidence phase = evidence.phase(FULL_SPEED);
        require(
                Stream.of(Producer.values())
                        .map(each -> runs(phase, each).size())
                        .allMatch(Integer.valueOf(ROUNDS)::equals),
                "a run was not recorded");
        long defaultsResult = median(phase, Producer.DEFAULTS).perSecond();
        long referenceResult = median(phase, Producer.REFERENCE).perSecond();
        long goal = Math.round(Math.sqrt((double) defaultsResult * referenceResult));
        long learnersResult = median(phase, Producer.LEARNERS).perSecond();
        // On a fast machine the sending thread limits all three producers, and only the size of their requests
        // distinguishes them.
        if (referenceResult < 2 * defaultsResult
                && 4 * learnersResult >= 3 * referenceResult
                && phase.get(PER_REQUEST.of(Producer.LEARNERS)) >= 4 * phase.get(PER_REQUEST.of(Producer.DEFAULTS))) {
            return pass(
                    "{0} records/s, about as many as the lab's tuned producer, in large batches",
                    Measurement.grouped(learnersResult));
        }
        require(
                referenceResult >= 2 * defaultsResult
                        && runs(phase, Producer.DEFAULTS).get(ROUNDS - 1).perSecond() < goal
                        && runs(phase, Producer.REFERENCE).get(0).perSecond() > goal,
                "the machine is too noisy: the runs of the defaults and of the lab's tuned producer are not clearly apart");
        if (learnersResult >= goal) {
            return pass(
                    "{0} records/s; the goal on this machine was {1}",
                    Measurement.grouped(learnersResult), Measurement.grouped(goal));
        }
        require(
                runs(phase, Producer.LEARNERS).get(ROUNDS - 1).perSecond() < goal,
                "your runs were on both sides of the goal of {0} records/s",
                Measurement.grouped(goal));
        return phase.expected("at least {0} records/s on this machine", Measurement.grouped(goal))
                .see("/edit")
                .actual(
                        "forThroughput() reached {0} records/s with {1}",
                        Measurement.grouped(learnersResult), settings(evidence, "forThroughput"));
    }

    private static String settings(Evidence evidence, String method) {
        return Tuning.parse(callOf(evidence, method).value()).describe();
    }

    private static Event.Called callOf(Evidence evidence, String method) {
        return require(
                evidence.phase(SETTINGS_PHASE).calls(method).stream().findFirst(), "{0}() was not called", method);
    }

    /** The goal is half-way between the reference producer and the default producer, whose linger.ms makes it 5 ms slower. */
    private static Verdict judgeLatency(Evidence evidence) {
        Evidence phase = evidence.phase(ONE_AT_A_TIME);
        long defaultsResult = median(phase, Producer.DEFAULTS).p50Micros();
        long referenceResult = median(phase, Producer.REFERENCE).p50Micros();
        require(
                defaultsResult - referenceResult >= Math.max(3_000, referenceResult / 2),
                "the machine is too noisy: the defaults and the lab's tuned producer are not clearly apart");
        long goal = (defaultsResult + referenceResult) / 2;
        long learnersResult = median(phase, Producer.LEARNERS).p50Micros();
        // On a busy machine, two producers with equal settings differ by a fraction of their latency.
        require(
                learnersResult <= goal || learnersResult > goal + referenceResult / 3,
                "the machine is too noisy: your latency is too close to the goal of {0} ms",
                Measurement.millis(goal));
        return learnersResult <= goal
                ? pass(
                        "a median of {0} ms; the goal on this machine was {1} ms",
                        Measurement.millis(learnersResult), Measurement.millis(goal))
                : phase.expected("a median of at most {0} ms on this machine", Measurement.millis(goal))
                        .see("/edit")
                        .actual(
                                "with forLatency() a record took {0} ms; the producer had {1}",
                                Measurement.millis(learnersResult), settings(evidence, "forLatency"));
    }
}
