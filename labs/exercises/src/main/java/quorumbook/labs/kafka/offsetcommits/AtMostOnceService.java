package quorumbook.labs.kafka.offsetcommits;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;

/**
 * Runs the learner's {@code atMostOnce} under the faults of the extended check. The method may lose the batch that it is handling during a
 * fault, but it must process later records, and must not repeat any record.
 */
final class AtMostOnceService implements KafkaFaults.Service {
    /** More than one, so that a batch has records that a {@code seek} in the failed record's partition does not cover. */
    static final int PARTITIONS = 2;

    private static final int BATCH = 2 * PARTITIONS;

    private final Case run;
    private final WorkerGroup group;
    private int writtenCount;

    AtMostOnceService(Case run) throws Exception {
        this.run = run;
        this.group = new WorkerGroup(run, Topics.fresh(run, "case", PARTITIONS));
    }

    @Override
    public WorkerGroup group() {
        return group;
    }

    @Override
    public Worker first() {
        return group.member("member 1");
    }

    @Override
    public Call call(Worker worker, String instance) {
        return Call.of("atMostOnce", group.id(), group.id());
    }

    @Override
    public void append() throws Exception {
        writtenCount += BATCH;
        Topics.append(run.bench(), group.id(), PARTITIONS, lastBatch());
    }

    @Override
    public void awaitDone(BooleanSupplier excused) throws Exception {
        group.awaitProcessed(lastBatch(), excused);
        if (!excused.getAsBoolean()) {
            CommitScenarios.expectNoneRepeated(run);
        }
    }

    private List<String> lastBatch() {
        return IntStream.range(writtenCount - BATCH, writtenCount)
                .mapToObj(offset -> "order-" + offset)
                .toList();
    }
}
