package quorumbook.labs.kafka.manyclients;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.kit.Measurement;

/** Sends the requests of the trial's clients to partition 0 of a topic. */
record Traffic(String topic, Uuid id) {
    private static final int RECORD_BYTES = 100;
    private static final Duration RUN_DURATION = Duration.ofSeconds(2);

    /**
     * @param served how many connections got an answer without an error
     * @param measurement the rate of the written records, and the latencies of both writes and reads
     */
    record Result(int served, Measurement measurement) {}

    /** Even-numbered connections write records, and the others read. Each sends its next request when it has the last response. */
    Result readAndWrite(Connections connections, int count) throws InterruptedException {
        Set<Integer> served = new HashSet<>();
        List<Long> latencies = new ArrayList<>();
        AtomicLong written = new AtomicLong();
        Deque<Integer> idle = IntStream.range(0, count).boxed().collect(Collectors.toCollection(ArrayDeque::new));
        long startNanos = System.nanoTime();
        do {
            for (Integer next = idle.poll(); next != null; next = idle.poll()) {
                int connection = next;
                boolean writes = connection % 2 == 0;
                long sent = System.nanoTime();
                connections.send(connection, writes ? produce(RECORD_BYTES) : fetch(), response -> {
                    if (isSuccess(response)) {
                        served.add(connection);
                        written.addAndGet(writes ? 1 : 0);
                        latencies.add(System.nanoTime() - sent);
                        if (System.nanoTime() - startNanos < RUN_DURATION.toNanos()) {
                            idle.add(connection);
                        }
                    }
                });
            }
            connections.poll();
        } while (connections.hasRequestsInFlight() || !idle.isEmpty());
        return new Result(
                served.size(),
                Measurement.of(written.get(), Duration.ofNanos(System.nanoTime() - startNanos), latencies));
    }

    /** Writes that many bytes on one connection, and returns the first delay that the broker imposes, or 0 if there is none. */
    long burst(Connections connections, int bytes) throws InterruptedException {
        int bytesPerRequest = 100_000;
        for (int sent = 0; sent < bytes; sent += bytesPerRequest) {
            List<ClientResponse> answer = new ArrayList<>();
            connections.send(0, produce(bytesPerRequest), answer::add);
            while (connections.hasRequestsInFlight()) {
                connections.poll();
            }
            if (answer.isEmpty() || !isSuccess(answer.get(0))) {
                throw new ClusterException(
                        "The broker did not take a record of the lab's client. Look at /cluster and /logs kafka1.");
            }
            int delay = answer.get(0).responseBody().throttleTimeMs();
            if (delay > 0) {
                return delay;
            }
        }
        return 0;
    }

    private static boolean isSuccess(ClientResponse response) {
        return response.hasResponse()
                && Set.of(Errors.NONE)
                        .containsAll(response.responseBody().errorCounts().keySet());
    }

    private AbstractRequest.Builder<?> produce(int bytes) {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(10_000);
        data.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setTopicId(id)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(MemoryRecords.withRecords(
                                        Compression.NONE,
                                        new SimpleRecord(System.currentTimeMillis(), new byte[bytes]))))));
        return ProduceRequest.builder(data);
    }

    /** A broker returns at least one whole batch, so a limit of one byte reads exactly one record. */
    private AbstractRequest.Builder<?> fetch() {
        return FetchRequest.Builder.forConsumer(
                ApiKeys.FETCH.latestVersion(),
                500,
                1,
                Map.of(new TopicPartition(topic, 0), new FetchRequest.PartitionData(id, 0, -1, 1, Optional.empty())));
    }
}
