package quorumbook.labs.zookeeper.ondisk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.history.Note;
import quorumbook.labs.observe.Settling;
import quorumbook.labs.workload.TreeWalk;

/**
 * Stages the accident that the learner must undo: writes order znodes before and after a snapshot, deletes them all, and kills the server.
 * The same seed always gives the same zxids and file names, because a learner's submission refers to them.
 */
final class Accident {
    static final NodeId SERVER = NodeId.zk(1);
    static final Note<Long> IN_SNAPSHOT = Note.number("orders in the snapshot");
    /** Marks the start of the accidental deletes. The event directly before this note in the history is the intact tree. */
    static final Note<Boolean> BEGUN = Note.flag("the accident begins");

    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private final Bench bench;
    private final String root;
    private final Random random;
    private final Deque<String> openOrders = new ArrayDeque<>();
    private int ordersPlaced;

    Accident(Bench bench) {
        this.bench = bench;
        this.root = bench.given().value("orders");
        this.random = new Random(bench.given().seed());
    }

    void stage() throws Exception {
        bench.cluster().start(SERVER);
        try (ZooKeeper shop = connect()) {
            shop.create(root, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            place(shop, 4 + random.nextInt(5));
            ship(shop);
        }
        bench.cluster().restart(SERVER);
        bench.journal().note(at -> IN_SNAPSHOT.event(at, (long) openOrders.size()));
        try (ZooKeeper shop = connect()) {
            place(shop, 2 + random.nextInt(3));
            ship(shop);
            try (ZooKeeper operator = connect()) {
                place(shop, 1 + random.nextInt(3));
                shop.setData(openOrders.getLast(), "paid".getBytes(UTF_8), -1);
                ship(shop);
                bench.note(TreeWalk.see(shop, root, bench.clock()));
                bench.journal().note(at -> BEGUN.event(at, true));
                for (String order : openOrders) {
                    operator.delete(order, -1);
                }
                operator.delete(root, -1);
            }
        }
        bench.cluster().kill(SERVER);
    }

    private void place(ZooKeeper shop, int orders) throws KeeperException, InterruptedException {
        for (int each = 0; each < orders; each++) {
            ordersPlaced++;
            openOrders.add(shop.create(
                    root + "/order-" + ordersPlaced,
                    "new".getBytes(UTF_8),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT));
        }
    }

    private void ship(ZooKeeper shop) throws KeeperException, InterruptedException {
        shop.delete(openOrders.remove(), -1);
    }

    /** Connects only once the server serves: a failed attempt could use up a zxid, and would fail the first request and the set-up. */
    private ZooKeeper connect() throws Exception {
        if (!Settling.await(bench.cluster(), TIMEOUT).satisfied()) {
            throw new Trouble("zk1 did not start while the exercise was set up. /reset tries again.");
        }
        ZooKeeper client = new ZooKeeper(bench.cluster().connectString(), (int) TIMEOUT.toMillis(), event -> {});
        try {
            client.sync(root);
            return client;
        } catch (KeeperException | InterruptedException e) {
            client.close();
            throw e;
        }
    }
}
