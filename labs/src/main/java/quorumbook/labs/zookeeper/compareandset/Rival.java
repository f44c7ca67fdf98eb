package quorumbook.labs.zookeeper.compareandset;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;

/** Another client that updates the counter between the program's request and the reply. Racing workers collide only by chance. */
final class Rival {
    /** The value after each of its updates. */
    static final Note<Long> UPDATED = Note.number("somebody else has counted");

    /** What each of the following updates adds. */
    static final Note<Long> STEP = Note.number("somebody else adds each time");

    /** More conflicts than a program with a retry limit of 100 survives. */
    static final int OFTEN = 101;

    /** A program with exponential backoff has waited long enough after this. */
    private static final Duration LONGEST = Duration.ofSeconds(2);

    private final Trial trial;
    private final Worker worker;
    private final String counter;
    private final ZooKeeper client;

    Rival(Trial trial, Worker worker, String counter) throws InterruptedException {
        this.trial = trial;
        this.worker = worker;
        this.counter = counter;
        this.client = trial.bench().zooKeeper();
    }

    void interfere(int times, long step, RequestKind after) {
        trial.note(STEP, step);
        AtomicInteger left = new AtomicInteger(times);
        AtomicLong first = new AtomicLong();
        worker.beforeReply(after, counter, () -> {
            first.compareAndSet(0, System.nanoTime());
            if (left.getAndDecrement() > 0 && System.nanoTime() - first.get() < LONGEST.toNanos() && !add(step)) {
                left.set(0);
            }
        });
    }

    /** Returns false if another thread of the program has written or deleted the counter meanwhile. */
    private boolean add(long step) throws KeeperException, InterruptedException {
        try {
            Stat stat = new Stat();
            Optional<Long> next = Counter.number(new String(client.getData(counter, false, stat), UTF_8))
                    .map(value -> value + step);
            if (next.isPresent()) {
                client.setData(counter, next.get().toString().getBytes(UTF_8), stat.getVersion());
                trial.note(UPDATED, next.get());
            }
            return true;
        } catch (KeeperException.NoNodeException | KeeperException.BadVersionException e) {
            return false;
        }
    }
}
