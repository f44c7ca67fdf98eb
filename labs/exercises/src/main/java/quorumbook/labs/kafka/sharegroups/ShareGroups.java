package quorumbook.labs.kafka.sharegroups;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ShareGroup;
import quorumbook.labs.kit.Topics;

/** The exercise in which the workers of a share group take tasks from one partition, and acknowledge each task by its outcome. */
public final class ShareGroups extends Exercise {
    private static final Claim SHARED = Claim.of(
                    "workers-share-a-partition", "two workers take tasks from one partition")
            .calling("void work(String topic, String group, java.util.function.Consumer<String> handler)");
    static final Claim RETRIED = Claim.of(
                    "failed-tasks-are-handled", "a task is tried again after a transient error, and only then")
            .after(SHARED);
    private static final Claim NONE_LOST = Claim.of(
                    "crash-loses-no-task", "another worker does the tasks of one that crashes")
            .after(SHARED);

    public ShareGroups() {
        super(withHeadlines(named("kafka/share-groups"))
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "tasks-"))
                .setUp(ShareGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, 1);
                    Topics.append(bench, topic, 1, List.of("resize", "encode", "upload"));
                })
                .program(2, SHARED, RETRIED, NONE_LOST)
                .independentSearches(
                        SHARED.holdsWhen("one worker is busy", run -> new WorkScenarios(run).keepOneWorkerBusy()),
                        RETRIED.holdsWhen(
                                "tasks fail",
                                run -> new WorkScenarios(run).failSomeTasks(),
                                run -> new WorkScenarios(run).failTwoTasksForever()),
                        NONE_LOST
                                .holdsWhen(
                                        "a worker crashes",
                                        run -> new WorkScenarios(run).crashAnywhere(),
                                        run -> new WorkScenarios(run).killBusyWorker())
                                .budget(12),
                        RETRIED.holdsForOrdinaryData("the data is varied", WorkScenarios::ordinaryTasks))
                // Processing throws only twice, because more failures could reach the broker's limit on delivery
                // attempts.
                .extended(KafkaFaults.processingThrows(2, WorkScenarios::new)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().shares(4, RETRIED).shares(3, SHARED, NONE_LOST));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("worker 2", "The second worker got no task while the first was busy.")
                .onFailure(
                        "each of the invalid tasks {0} causes one permanent error",
                        "Your workers did not try each invalid task exactly once.")
                .onFailure("no task is done twice", "Your workers did a task twice.")
                .onFailure(
                        "each of the two tasks with the value {1} gets five attempts",
                        "Your workers did not retry a task often enough after transient errors.")
                .onFailure("each task that can succeed is done", "Tasks left the queue without being done.")
                .onFailure("the lag", "Your workers left tasks in the queue.");
    }
}
