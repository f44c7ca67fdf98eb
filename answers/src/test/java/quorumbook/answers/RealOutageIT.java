package quorumbook.answers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.cluster.process.ProcessBackend;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;

/** The extended check stages its outages in a proxy. Here the server is really killed, for less and for more than a session. */
class RealOutageIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Map<String, Class<? extends PlainProgram>> compiled = new HashMap<>();
    private Cluster cluster;
    private Bench bench;

    /** What a test does while the server is away, and what it expects afterwards. */
    private record Steps(Trial.Action during, Trial.Action after) {}

    @AfterEach
    void stopAll() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    /** The answers' sessions last 10 s. */
    @ParameterizedTest
    @ValueSource(ints = {2, 25})
    void theZooKeeperAnswersSurviveAnOutage(int seconds) throws Exception {
        launch(Ensemble.standalone());
        survive(seconds, List.of(lock(), election(), membership(), discovery()));
    }

    /** A member's session lasts 45 s. */
    @ParameterizedTest
    @ValueSource(ints = {2, 50})
    void theConsumerSurvivesAnOutageInTheMiddleOfABatch(int seconds) throws Exception {
        launch(Topics.ONE_BROKER);
        survive(seconds, List.of(consumer("classic"), consumer("consumer")));
    }

    /** An empty list would stay in the cache for a whole outage. */
    @Test
    @SuppressWarnings("try") // The inherited close() throws InterruptedException.
    void discoveryListsAgainIfAllListedInstancesWereReplaced() throws Exception {
        launch(Ensemble.standalone());
        create("/service", "");
        create("/service/old", "old:80");
        Watcher ignoring = event -> {};
        ZooKeeper replacing = new ZooKeeper(cluster.connectString(), 10_000, ignoring) {
            @Override
            public List<String> getChildren(String path, Watcher watcher) throws KeeperException, InterruptedException {
                List<String> listed = super.getChildren(path, watcher);
                if (listed.contains("old")) {
                    create(
                            "/service/new",
                            "new:80".getBytes(UTF_8),
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT);
                    delete("/service/old", -1);
                }
                return listed;
            }
        };
        resources.push(replacing);

        assertThat(result(instance("zookeeper/discovery").start("readAddresses", replacing, "/service", ignoring)))
                .isEqualTo(List.of("new:80"));
    }

    private Steps lock() throws Exception {
        create("/lock", "");
        PlainProgram holder = instance("zookeeper/lock");
        holder.holdAt("acquired");
        Future<Object> holding = holder.start("work", "/lock");
        await(() -> holder.reports("acquired").size(), 1);
        Future<Object> waiting = instance("zookeeper/lock").start("work", "/lock");
        await(() -> children("/lock").size(), 2);
        return new Steps(holder::release, () -> {
            await(() -> holding.isDone() && waiting.isDone(), true);
            PlainProgram next = instance("zookeeper/lock");
            result(next.start("work", "/lock"));
            assertThat(next.reports("use")).hasSize(1);
            assertThat(children("/lock")).isEmpty();
        });
    }

    private Steps election() throws Exception {
        create("/election", "");
        List<PlainProgram> candidates =
                List.of(instance("zookeeper/leader-fencing"), instance("zookeeper/leader-fencing"));
        List<Future<Object>> calls =
                candidates.stream().map(each -> each.start("lead", "/election")).toList();
        Callable<Integer> writes = () -> candidates.stream()
                .mapToInt(each -> each.reports("write").size())
                .sum();
        await(() -> children("/election").size() == 2 && writes.call() > 0, true);
        return new Steps(() -> {}, () -> {
            int before = writes.call();
            await(() -> writes.call() > before + 5, true);
            await(() -> children("/election").size(), 2);
            assertThat(calls).noneMatch(Future::isDone);
        });
    }

    private Steps membership() throws Exception {
        create("/group", "");
        PlainProgram member = instance("zookeeper/membership");
        PlainProgram monitor = instance("zookeeper/membership");
        Future<Object> watching = monitor.start("watchGroup", "/group");
        result(member.start("join", "/group", "a"));
        result(member.start("setStatus", "ready"));
        await(() -> monitor.lastReport("members"), "{a=ready}");
        return new Steps(() -> {}, () -> {
            create("/group/b", "new");
            await(() -> monitor.lastReport("members"), "{a=ready, b=new}");
            assertThat(watching).isNotDone();
        });
    }

    private Steps discovery() throws Exception {
        create("/service", "");
        create("/service/old", "old:80");
        PlainProgram client = instance("zookeeper/discovery");
        result(client.start("discover", "/service"));
        return new Steps(() -> assertThat(result(client.start("pick"))).isEqualTo("old:80"), () -> {
            create("/service/new", "new:80");
            bench.zooKeeper().delete("/service/old", -1);
            await(
                    () -> List.of(result(client.start("pick")), result(client.start("pick"))),
                    List.of("new:80", "new:80"));
        });
    }

    private Steps consumer(String protocol) throws Exception {
        String topic = "orders-" + protocol;
        List<String> values =
                IntStream.range(0, 18).mapToObj(number -> "order-" + number).toList();
        Topics.create(bench, topic, 3);
        Topics.append(bench, topic, 3, values.subList(0, 9));
        PlainProgram member = instance("kafka/consumer-groups");
        member.holdAt("processed");
        AtomicReference<Future<Object>> call = new AtomicReference<>(member.start("consume", topic, topic, protocol));
        await(() -> member.reports("processed").size(), 1);
        return new Steps(member::release, () -> {
            Topics.append(bench, topic, 3, values.subList(9, 18));
            await(
                    () -> {
                        // The commit times out if the broker takes long to start. A service would then call the method
                        // again.
                        if (call.get().isDone()) {
                            assertThatThrownBy(call.get()::get).cause().cause().isInstanceOf(KafkaException.class);
                            call.set(member.start("consume", topic, topic, protocol));
                        }
                        return Set.copyOf(member.reports("processed"));
                    },
                    Set.copyOf(values));
        });
    }

    private void survive(int seconds, List<Steps> programs) throws Exception {
        NodeId server = cluster.spec().nodes().get(0).id();
        bench.close();
        cluster.kill(server);
        for (Steps steps : programs) {
            steps.during().run();
        }
        Eventually.pause(Duration.ofSeconds(seconds), "the outage lasts");
        cluster.start(server);
        cluster.awaitReady(TIMEOUT, Progress.silent());
        openBench();
        if (server.kind() == NodeId.Kind.ZK) {
            Eventually.pause(
                    Duration.ofSeconds(12), "the old sessions expire, so that their znodes cannot pass for a recovery");
        }
        for (Steps steps : programs) {
            steps.after().run();
        }
    }

    private void launch(ClusterSpec spec) throws IOException {
        Run run =
                Run.begin(Files.createDirectories(Path.of("target", "it-state").toAbsolutePath()));
        resources.push(run);
        cluster = new ProcessBackend().bringUp(spec, run, TIMEOUT, Progress.silent(), launched -> {});
        resources.push(cluster);
        openBench();
    }

    private void openBench() {
        bench = new Bench(cluster, Given.from(1).done(), Clock.systemUTC());
        resources.push(bench);
    }

    private PlainProgram instance(String exercise) throws Exception {
        if (!compiled.containsKey(exercise)) {
            compiled.put(exercise, PlainProgram.compile(exercise, folder));
        }
        PlainProgram program = compiled.get(exercise).getConstructor().newInstance();
        resources.push(program::stop);
        program.connect(cluster);
        return program;
    }

    private void create(String path, String data) throws Exception {
        bench.zooKeeper().create(path, data.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private List<String> children(String path) throws Exception {
        return bench.zooKeeper().getChildren(path, false);
    }

    private static Object result(Future<Object> call) throws Exception {
        return call.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static <T> void await(Callable<T> actual, T expected) throws InterruptedException {
        assertThat(Eventually.look(TIMEOUT, actual, expected::equals).last()).contains(expected);
    }
}
