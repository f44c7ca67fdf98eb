package quorumbook.labs.zookeeper.compareandset;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.TreeWalk;

/** The counter znode of one case. It is read before each competing update, to see what the learner's program wrote in between. */
final class Counter {
    private final Case run;
    private final String path;

    // Guarded by this.
    private Znode lastObserved;
    private final List<Change> changes = new ArrayList<>();
    private boolean deleted;

    /** The program's change to the counter between two reads by the trial. */
    private record Change(Znode before, Znode after) {
        int writes() {
            return after.dataVersion() - before.dataVersion();
        }
    }

    Counter(Case run) throws Exception {
        // The value ends with 9, so that a program that adds 1 to the last byte does not produce a number.
        this(
                run,
                Znodes.create(
                        run.bench(),
                        run.freshZnode("root") + "/n",
                        run.given("start").replaceFirst(".$", "9"),
                        CreateMode.PERSISTENT));
    }

    Counter(Case run, String path) throws Exception {
        this.run = run;
        this.path = path;
        this.lastObserved = TreeWalk.read(run.bench().zooKeeper(), path).orElseThrow();
    }

    String path() {
        return path;
    }

    Call increment() {
        return Call.of("increment", path);
    }

    /** An update by another client. It adds 2, so that the value decreases if the program retries with its old value plus 1. */
    Disturbance competingUpdate() {
        return Disturbance.change("another client adds 2", () -> add(2));
    }

    /** Adds {@code step} as another client. Does nothing if the program has deleted the counter, or its value is not a number. */
    synchronized void add(int step) throws KeeperException, InterruptedException {
        read();
        Optional<Long> value = number(lastObserved);
        if (deleted || value.isEmpty()) {
            return;
        }
        byte[] next = Long.toString(value.get() + step).getBytes(UTF_8);
        try {
            lastObserved =
                    TreeWalk.znode(path, next, run.bench().zooKeeper().setData(path, next, lastObserved.dataVersion()));
        } catch (KeeperException.BadVersionException | KeeperException.NoNodeException programWasFaster) {
            add(step);
        }
    }

    private void read() throws KeeperException, InterruptedException {
        Optional<Znode> now =
                TreeWalk.read(run.bench().zooKeeper(), path).filter(znode -> znode.czxid() == lastObserved.czxid());
        deleted = now.isEmpty();
        now.ifPresent(znode -> {
            changes.add(new Change(lastObserved, znode));
            lastObserved = znode;
        });
    }

    private static Optional<Long> number(Znode znode) {
        return Optional.of(znode.data())
                .filter(text -> text.matches("-?[0-9]{1,18}"))
                .map(Long::parseLong);
    }

    /** How often the program has written the counter. */
    synchronized int writes() throws KeeperException, InterruptedException {
        read();
        return changes.stream().mapToInt(Change::writes).sum();
    }

    synchronized void expectStepsOfOne() throws Exception {
        read();
        run.detail(CompareAndSet.NO_LOST_UPDATE, () -> {
            run.expect(!deleted, "the counter stays the same znode", "your program deleted it");
            changes.forEach(this::expectStepsOfOne);
        });
    }

    private void expectStepsOfOne(Change change) {
        Optional<Long> after = number(change.after());
        run.expect(
                after.isPresent(),
                "the counter holds a number as text",
                "you set it to {0}",
                Typos.visible(change.after().data()));
        long before = number(change.before()).orElseThrow();
        long expected = before + change.writes();
        run.expect(
                after.orElseThrow() >= expected,
                "each write adds 1",
                "you changed {0} to {1}, so an update is lost",
                before,
                after.orElseThrow());
        run.expect(
                after.orElseThrow() == expected,
                "each write adds 1",
                "you changed {0} to {1}",
                before,
                after.orElseThrow());
    }

    void expectCounted(int calls) throws Exception {
        expectStepsOfOne();
        int writes = writes();
        run.expect(
                writes == calls,
                "each call that returns has added 1",
                "calls that returned: {0}; added by them: {1}",
                calls,
                writes);
    }
}
