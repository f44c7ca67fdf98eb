package quorumbook.labs.kafka.maintenance;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.observe.BrokerMetadata;
import quorumbook.labs.probe.TopicProbe;

/** Records whether the replicas of the application's topics are in sync, and each topic's replica count and min.insync.replicas. */
record IsrProbe(Bench bench) {
    static final List<NodeId> BROKERS = List.of(NodeId.kafka(1), NodeId.kafka(2), NodeId.kafka(3));
    static final Note<Status> STATUS = Note.choice("state of the replicas", Status.class);
    static final Note<Long> REPLICAS = Note.number("fewest replicas in ");
    static final Note<Long> MIN_INSYNC_REPLICAS = Note.number("min.insync.replicas of ");

    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    enum Status {
        IN_SYNC,
        BEHIND,
        /** Only some brokers report full ISRs. */
        CHANGING,
        NO_ANSWER
    }

    /**
     * Samples until the brokers agree or {@link #TIMEOUT} passes, because the learner may have queried any broker. Returns whether all
     * replicas are in sync.
     */
    boolean observe() throws InterruptedException {
        Status status = Eventually.look(TIMEOUT, this::sample, seen -> seen != Status.CHANGING)
                .value();
        // Skip the admin requests if no broker runs or a node is paused, because they would keep the prompt waiting.
        boolean isAnyPaused = bench.cluster().conditions().containsValue(Condition.PAUSED);
        if (!isAnyPaused && BROKERS.stream().anyMatch(this::isRunning)) {
            recordMinInsyncReplicas();
        }
        return status == Status.IN_SYNC;
    }

    /** Returns the status, and records a change. Queries every broker, because a killed broker stays in the ISR until it is fenced. */
    Status sample() {
        Status status = areAllBrokersRunning() ? queryBrokers() : Status.BEHIND;
        if (!statusSinceLastAction(Evidence.of(bench.history())).equals(Optional.of(status))) {
            bench.journal().note(at -> STATUS.event(at, status));
            // Make the example application write now, so that it writes in every status, even in one that lasts very
            // briefly.
            bench.findBackground(Application.class).ifPresent(Application::requestRound);
        }
        return status;
    }

    static Optional<Status> statusSinceLastAction(Evidence evidence) {
        return evidence.actions().last().map(evidence::since).orElse(evidence).find(STATUS);
    }

    boolean areAllBrokersRunning() {
        return BROKERS.stream().allMatch(this::isRunning);
    }

    private boolean isRunning(NodeId broker) {
        return bench.cluster().condition(broker) == Condition.RUNNING;
    }

    private Status queryBrokers() {
        List<List<BrokerMetadata.Partition>> inSync = new ArrayList<>();
        for (NodeId broker : BROKERS) {
            try {
                List<BrokerMetadata.Partition> partitions = partitionsKnownTo(broker);
                if (partitions.stream().allMatch(each -> each.isr().containsAll(each.replicas()))) {
                    inSync.add(partitions);
                }
            } catch (SocketTimeoutException e) {
                return Status.NO_ANSWER;
            } catch (IOException stillStarting) {
                // A broker accepts connections only after the controller has admitted it.
            }
        }
        if (inSync.size() < BROKERS.size()) {
            return inSync.isEmpty() ? Status.BEHIND : Status.CHANGING;
        }
        recordReplicas(inSync.get(0));
        return Status.IN_SYNC;
    }

    List<BrokerMetadata.Partition> partitionsKnownTo(NodeId broker) throws IOException {
        return BrokerMetadata.of(bench.cluster().client(broker), TIMEOUT).partitions().stream()
                .filter(each -> Shop.topics(bench.given()).contains(each.id().topic()))
                .toList();
    }

    private void recordReplicas(List<BrokerMetadata.Partition> partitions) {
        for (String topic : Shop.topics(bench.given())) {
            partitions.stream()
                    .filter(each -> each.id().topic().equals(topic))
                    .mapToLong(each -> each.replicas().size())
                    .min()
                    .ifPresent(fewest -> recordChange(REPLICAS.of(topic), fewest));
        }
    }

    private void recordMinInsyncReplicas() throws InterruptedException {
        for (String topic : Shop.topics(bench.given())) {
            try {
                recordChange(MIN_INSYNC_REPLICAS.of(topic), Long.parseLong(TopicProbe.minimum(bench.admin(), topic)));
            } catch (ExecutionException deletedOrNoAnswer) {
                // The last recorded values remain valid, and they are read again after the learner's next input.
                return;
            }
        }
    }

    private void recordChange(Note<Long> note, long value) {
        if (!note.in(bench.history()).equals(Optional.of(value))) {
            bench.journal().note(at -> note.event(at, value));
        }
    }
}
