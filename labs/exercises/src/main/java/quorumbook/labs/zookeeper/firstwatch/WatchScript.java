package quorumbook.labs.zookeeper.firstwatch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.probe.SessionProbe;
import quorumbook.labs.workload.WatchQueue;

/** Runs the experiments for the questions of {@link FirstWatch}, and makes three changes that should fire the learner's watches. */
final class WatchScript {
    static final Note<List<String>> TWO_SETS = Note.words("events of two sets", " ");
    static final Note<List<String>> CHILD_CREATED = Note.words("events of a created child", " ");
    static final Note<List<String>> CHILD_DELETED = Note.words("events of a deleted child", " ");
    static final Note<Boolean> PRICE = Note.flag("notified of the price");
    static final Note<Boolean> ORDER = Note.flag("notified of the order");
    static final Note<Boolean> OPENING = Note.flag("notified of the opening");

    /** The zxid of the last change after a trial, with one note for each of the watched znodes price, orders and open. */
    private static final Note<Long> LAST_CHANGE = Note.number("zxid of the lab's last change of ");

    private static final Note<List<String>> SESSIONS = Note.words("sessions that may have had a watch", " ");

    private final Trial trial;
    private final ZooKeeper client;
    private final String shop;

    WatchScript(Trial trial) throws InterruptedException {
        this.trial = trial;
        this.client = trial.bench().zooKeeper();
        this.shop = trial.given("shop");
    }

    void runExperiments() throws Exception {
        String path = trial.freshZnode("play");
        observe(TWO_SETS, watcher -> {
            client.getData(path, watcher, null);
            set(path, "green");
            set(path, "blue");
        });
        observe(CHILD_CREATED, watcher -> {
            client.getData(path, watcher, null);
            create(path + "/child");
        });
        observe(CHILD_DELETED, watcher -> {
            client.getChildren(path, watcher);
            Znodes.delete(trial.bench(), path + "/child");
        });
        Znodes.delete(trial.bench(), path);
    }

    private void observe(Note<List<String>> note, Exercise.Step<Watcher> experiment) throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        experiment.run(event -> events.add(event.getType().name()));
        WatchQueue.drain(client);
        // Events of type None are about the connection.
        trial.note(note, events.stream().filter(type -> !type.equals("None")).toList());
    }

    /**
     * Changes the price, creates an order and opens the shop, and records for each change whether a watch fired.
     *
     * <p>A watch fires only once, so a watch that an earlier {@code /check} has fired still counts. A graded submission is checked only at
     * its end, so such a watch counts only as long as it would have survived there: until the learner changes the watched znode, or a
     * session ends.
     */
    void changeShop(Subtree before) throws Exception {
        History history = trial.bench().history();
        List<String> sessions = sessions();
        boolean sessionsLive =
                SESSIONS.in(history).filter(sessions::containsAll).isPresent();
        Map<String, Long> changes = lastChanges(before);
        Predicate<String> earlierWatchCounts =
                path -> sessionsLive && LAST_CHANGE.of(path).in(history).equals(Optional.ofNullable(changes.get(path)));
        String order = shop + "/orders/order-" + trial.random().nextInt(1_000_000);
        change(
                PRICE,
                earlierWatchCounts.test("price"),
                () -> set(shop + "/price", Integer.toString(10 + trial.number())));
        change(ORDER, earlierWatchCounts.test("orders"), () -> create(order));
        change(OPENING, earlierWatchCounts.test("open"), () -> create(shop + "/open"));
        Znodes.delete(trial.bench(), order);
        Znodes.delete(trial.bench(), shop + "/open");
        lastChanges(trial.inspect(shop)).forEach((path, zxid) -> trial.note(LAST_CHANGE.of(path), zxid));
        trial.note(SESSIONS, sessions);
    }

    /** For each of the three watches, the zxid of the last change that fires it. */
    private Map<String, Long> lastChanges(Subtree tree) {
        Map<String, Long> changes = new TreeMap<>();
        tree.find(shop + "/price").ifPresent(price -> changes.put("price", price.mzxid()));
        tree.find(shop + "/orders").ifPresent(orders -> changes.put("orders", orders.pzxid()));
        tree.find(shop).ifPresent(parent -> changes.put("open", parent.pzxid()));
        return changes;
    }

    /** All live sessions except the bench's. Any of them may hold the learner's watches: the server does not report child watches. */
    private List<String> sessions() {
        return SessionProbe.alive(trial.cluster(), trial.bench().clock()).alive().stream()
                .filter(session -> session != client.getSessionId())
                .map(Long::toHexString)
                .sorted()
                .toList();
    }

    private void change(Note<Boolean> notified, boolean earlierCounts, Trial.Action change) throws Exception {
        boolean firedEarlier =
                earlierCounts && notified.in(trial.bench().history()).orElse(false);
        long before = notifications();
        change.run();
        trial.note(notified, firedEarlier || notifications() > before);
    }

    /**
     * The number of watch notifications that the server has sent, except those for deleted znodes. It counts a notification before it
     * answers the write. The server cannot list child watches, so the only way to detect one is to fire it.
     */
    private long notifications() {
        return Stream.of("changed", "children", "created")
                .mapToLong(kind -> SessionProbe.metric(trial.cluster(), "zk_sum_node_" + kind + "_watch_count"))
                .sum();
    }

    private void set(String path, String value) throws Exception {
        client.setData(path, value.getBytes(UTF_8), -1);
    }

    private void create(String path) throws Exception {
        Znodes.create(trial.bench(), path, "", CreateMode.PERSISTENT);
    }
}
