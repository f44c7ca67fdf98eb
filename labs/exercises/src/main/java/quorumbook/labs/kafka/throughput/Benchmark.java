package quorumbook.labs.kafka.throughput;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import quorumbook.labs.Bench;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.ReplicaProbe;

/** Sends records of 100 bytes with acks=all to one partition with three replicas, and times their acknowledgements. */
final class Benchmark implements AutoCloseable {
    private static final int RECORD_BYTES = 100;

    /** A run ends after this many records, which together with its duration limits the disk space that it needs. */
    private static final int MAX_RECORDS = 400_000;

    private static final Duration RUN_DURATION = Duration.ofMillis(800);
    private static final int SAMPLE_EVERY = 64;
    private static final int SINGLE_RECORDS = 40;

    private final Bench bench;
    private final String topic;
    private final List<byte[]> values = new ArrayList<>();

    Benchmark(Trial trial, String topic) throws Exception {
        this.bench = trial.bench();
        this.topic = topic;
        // Random letters, as kafka-producer-perf-test sends: a repeated value would compress to nothing.
        for (int each = 0; each < 10_000; each++) {
            byte[] value = new byte[RECORD_BYTES];
            for (int at = 0; at < RECORD_BYTES; at++) {
                value[at] = (byte) ('A' + trial.random().nextInt(26));
            }
            values.add(value);
        }
        Topics.createOn(
                bench,
                topic,
                Map.of(0, List.of(1, 2, 3)),
                Map.of("min.insync.replicas", "3", "file.delete.delay.ms", "0"));
        new ReplicaProbe(bench)
                .await(List.of(topic), Duration.ofSeconds(20), "get its replicas", ReplicaProbe::isFullyInSync);
    }

    /** Creates a producer and sends one unmeasured record, which fetches the metadata and the producer id. */
    private KafkaProducer<byte[], byte[]> open(Tuning tuning) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = new HashMap<>(tuning.settings());
        settings.putAll(Map.of(
                "bootstrap.servers",
                bench.cluster().bootstrapServers(),
                "enable.metrics.push",
                false,
                "request.timeout.ms",
                10_000,
                "delivery.timeout.ms",
                30_000));
        KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>(topic, values.get(0))).get();
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            producer.close(Duration.ZERO);
            throw e;
        }
        return producer;
    }

    /** @param recordsPerRequest the average, from the producer's own metrics */
    record FullSpeedResult(Measurement measurement, long recordsPerRequest) {}

    /** Sends as fast as possible. It counts acknowledgements, not calls of send, which only fill a buffer. */
    FullSpeedResult sendAtFullSpeed(Tuning tuning) throws ExecutionException, InterruptedException {
        AtomicLong acknowledged = new AtomicLong();
        Collection<Long> latencies = new ConcurrentLinkedDeque<>();
        KafkaProducer<byte[], byte[]> producer = open(tuning);
        try {
            long startNanos = System.nanoTime();
            long end = startNanos + RUN_DURATION.toNanos();
            long sent = 0;
            for (long now = startNanos; now - end < 0 && acknowledged.get() < MAX_RECORDS; now = System.nanoTime()) {
                // Limits the backlog: a slow producer would fill its buffer with records that this run never counts.
                if (sent - acknowledged.get() > 50_000) {
                    LockSupport.parkNanos(500_000);
                    continue;
                }
                long at = now;
                boolean sampled = sent % SAMPLE_EVERY == 0;
                Future<?> unused = producer.send(
                        new ProducerRecord<>(topic, values.get((int) (sent++ % values.size()))),
                        (metadata, failure) -> {
                            if (failure == null) {
                                acknowledged.incrementAndGet();
                                if (sampled) {
                                    latencies.add(System.nanoTime() - at);
                                }
                            }
                        });
            }
            Measurement run =
                    Measurement.of(acknowledged.get(), Duration.ofNanos(System.nanoTime() - startNanos), latencies);
            return new FullSpeedResult(
                    run,
                    producer.metrics().entrySet().stream()
                            .filter(metric -> metric.getKey().name().equals("records-per-request-avg"))
                            .mapToLong(metric -> ((Number) metric.getValue().metricValue()).longValue())
                            .sum());
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    /** Sends one record at a time. The producers take turns, so that noise on the machine affects all of them equally. */
    List<Measurement> sendOneAtATime(List<Tuning> tunings) throws ExecutionException, InterruptedException {
        Map<KafkaProducer<byte[], byte[]>, List<Long>> latencies = new LinkedHashMap<>();
        try {
            for (Tuning tuning : tunings) {
                latencies.put(open(tuning), new ArrayList<>());
            }
            for (byte[] value : values.subList(0, SINGLE_RECORDS)) {
                for (Map.Entry<KafkaProducer<byte[], byte[]>, List<Long>> each : latencies.entrySet()) {
                    long startNanos = System.nanoTime();
                    each.getKey().send(new ProducerRecord<>(topic, value)).get();
                    each.getValue().add(System.nanoTime() - startNanos);
                }
            }
        } finally {
            latencies.keySet().forEach(producer -> producer.close(Duration.ZERO));
        }
        return latencies.values().stream()
                .map(times -> Measurement.of(
                        times.size(),
                        Duration.ofNanos(
                                times.stream().mapToLong(Long::longValue).sum()),
                        times))
                .toList();
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        bench.admin().deleteTopics(List.of(topic)).all().get();
    }
}
