package quorumbook.labs.kafka.sharegroups;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.ShareGroup;
import quorumbook.labs.kit.Topics;

/** Workers of a share group take tasks from one partition, and acknowledge each task by its outcome. */
public final class ShareGroups extends Exercise {
    private static final String BUSY = "one worker is busy";
    private static final String FAIL = "tasks fail";
    private static final String CRASHES = "a worker crashes";

    public ShareGroups() {
        super(named("kafka/share-groups")
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "tasks-"))
                .setUp(ShareGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, 1);
                    Topics.append(bench, topic, 1, List.of("resize", "encode", "upload"));
                })
                .search(
                        2,
                        Search.when(BUSY, run -> new Tasks(run).keepOneWorkerBusy()),
                        Search.when(FAIL, run -> new Tasks(run).failSome(), run -> new Tasks(run).failTwoForEver()),
                        Search.when(
                                        CRASHES,
                                        run -> new Tasks(run).crashAnywhere(),
                                        run -> new Tasks(run).killBusyWorker())
                                .budget(12)));
    }

    @Override
    public List<Check> checks() {
        String shared = "workers-share-a-partition";
        return List.of(
                check(
                        shared,
                        "two workers take tasks from one partition",
                        Checks.callable(
                                "void work(String topic, String group, java.util.function.Consumer<String> handler)",
                                Checks.completes(BUSY))),
                check(
                                "failed-tasks-are-handled",
                                "a task is tried again after a transient error, and only then",
                                Checks.completes(FAIL))
                        .after(shared),
                check(
                                "crash-loses-no-task",
                                "another worker does the tasks of one that crashes",
                                Checks.completes(CRASHES))
                        .after(shared));
    }
}
