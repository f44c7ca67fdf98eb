package quorumbook.repl.site.data;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.repl.attempt.AttemptSession;

/** Observes the servers between the inputs of a recorded run. Also observes the first partition of each topic that existed at the start. */
final class RunSampler {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final AttemptSession session;
    private final List<PartitionProbe> partitions;
    private final Instant begin = Instant.now();
    private final List<Event> samples = new ArrayList<>();

    private RunSampler(AttemptSession session, List<PartitionProbe> partitions) {
        this.session = session;
        this.partitions = partitions;
    }

    /** Creates a sampler and takes the first sample. Its history leaves out the attempt's earlier events. */
    static RunSampler start(AttemptSession session) throws InterruptedException {
        Bench bench = session.attempt().bench();
        RunSampler sampler = new RunSampler(
                session,
                topics(bench).stream()
                        .sorted()
                        .map(topic -> new PartitionProbe(bench, topic))
                        .toList());
        sampler.sample();
        return sampler;
    }

    private static Set<String> topics(Bench bench) throws InterruptedException {
        if (bench.cluster().spec().nodes().stream().noneMatch(node -> node.id().kind() == NodeId.Kind.KAFKA)) {
            return Set.of();
        }
        return Eventually.look(TIMEOUT, () -> bench.admin().listTopics().names().get(), any -> true)
                .last()
                .orElseThrow(() -> new ClusterException("The brokers did not list their topics."));
    }

    /** Takes a sample of the servers and partitions. Waits for an observation of the servers that is newer than this call. */
    void sample() throws InterruptedException {
        Observation observation = session.observeNow(TIMEOUT)
                .orElseThrow(() -> new ClusterException("The servers could not be observed."));
        samples.add(new Event.Observed(observation.at(), observation));
        for (PartitionProbe partition : partitions) {
            partition.current().ifPresent(samples::add);
        }
    }

    /** The samples, with the inputs, faults, votes and changes of roles between them. */
    History history() throws InterruptedException {
        History all = session.historyForDisplay();
        return new History(
                all.given(),
                Stream.concat(all.events().stream(), samples.stream())
                        .filter(event -> event.at().isAfter(begin))
                        .distinct()
                        .sorted(Comparator.comparing(Event::at))
                        .toList());
    }
}
