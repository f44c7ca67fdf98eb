package quorumbook.repl.cli.bench;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Attempt;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.SideBySide;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;
import quorumbook.repl.workbook.web.LivePage;

/** Measures the time from a change in the cluster to the server-sent event of {@code /web} that shows it. */
final class WebUpdateBenchmark implements SpeedBenchmark {
    private static final Figure SERVER = figure("web-server", "a paused server to the page");
    private static final Figure ZNODE = figure("web-znode", "a new znode to the page");
    private static final Figure OFFSET = figure("web-offset", "a new record to the page");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String TOPIC = "bench";
    private static final NodeId ZK = NodeId.zk(1);

    private final AppContext app;
    private final CourseContent content;
    private final CapturingScreen screen = new CapturingScreen();
    /** The actions that {@link #close} runs, in that order. */
    private final List<Runnable> cleanUp = new ArrayList<>();

    private Optional<Attempt> attempt = Optional.empty();
    private Optional<KafkaProducer<String, String>> producer = Optional.empty();
    private volatile String page = "";
    private int changes;

    WebUpdateBenchmark(AppContext app, CourseContent content) {
        this.app = app;
        this.content = content;
    }

    private static Figure figure(String name, String what) {
        return new Figure(name, what, Unit.SECONDS);
    }

    @Override
    public List<Figure> figures() {
        return List.of(SERVER, ZNODE, OFFSET);
    }

    @Override
    public String legend() {
        return "From before the change is requested until an HTTP client has the update, without a browser's painting.";
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws Exception {
        progress.phase("starting a playground");
        Workbook workbook = Workbook.inMemory(app, content, screen, () -> 0);
        cleanUp.add(0, workbook::close);
        workbook.startPlayground(new SideBySide(Ensemble.standalone(), KRaft.combined(1)));
        attempt = Optional.of(workbook.session().attempt());
        attempt.get()
                .bench()
                .admin()
                .createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                .all()
                .get();
        producer = Optional.of(new KafkaProducer<>(
                Map.of("bootstrap.servers", attempt.get().cluster().bootstrapServers(), "linger.ms", "0"),
                new StringSerializer(),
                new StringSerializer()));
        cleanUp.add(0, producer.get()::close);
        LivePage live = LivePage.start(workbook, new RemoteCommands(), new PromptConversation(workbook), 0);
        cleanUp.add(0, live::close);
        listen(live.address().resolve("events"));
        measureQuorumbook(wanted);
    }

    /** Stores the latest server-sent event in {@link #page}, in the background. The event stream ends when the live page is closed. */
    private void listen(URI events) {
        StringBuilder event = new StringBuilder();
        HttpRequest request = HttpRequest.newBuilder(events)
                .header("Accept", "text/event-stream")
                .build();
        Future<?> unused = HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .thenAcceptAsync(response -> response.body().forEach(line -> {
                    if (line.startsWith("data:")) {
                        event.append(line);
                    } else if (line.isEmpty() && !event.isEmpty()) {
                        page = event.toString();
                        event.setLength(0);
                    }
                }));
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        if (changes == 0) {
            // Wait for the page's first read of the znode tree, because the page reports a znode as new only after that
            // read.
            time(() -> true, "From the data files");
        }
        Cluster cluster = attempt.orElseThrow().cluster();
        ZooKeeper client = attempt.orElseThrow().bench().zooKeeper();
        String name = "bench-" + ++changes;
        String value = "record-" + changes;
        Map<String, Double> seconds = new HashMap<>();
        seconds.put(
                ZNODE.name(),
                time(
                        () -> client.create(
                                "/" + name, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                        "/" + name + " created"));
        seconds.put(
                OFFSET.name(),
                time(
                        () -> producer.orElseThrow()
                                .send(new ProducerRecord<>(TOPIC, value))
                                .get(),
                        value));
        seconds.put(SERVER.name(), time(() -> cluster.pause(ZK), "‖ paused"));
        time(() -> cluster.resume(ZK), ">standalone<");
        return seconds;
    }

    private double time(Callable<?> change, String expectedText) throws Exception {
        long begun = System.nanoTime();
        change.call();
        if (!Eventually.holds(TIMEOUT, () -> page.contains(expectedText))) {
            throw new IllegalStateException(
                    "the page did not show '" + expectedText + "' within " + TIMEOUT.toSeconds() + " s");
        }
        return Unit.SECONDS.of(System.nanoTime() - begun);
    }

    @Override
    public void close() {
        cleanUp.forEach(Runnable::run);
        cleanUp.clear();
    }
}
