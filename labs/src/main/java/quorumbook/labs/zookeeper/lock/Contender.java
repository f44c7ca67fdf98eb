package quorumbook.labs.zookeeper.lock;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.Program;

/** A worker and its place in the queue. The scenario holds it inside {@code report("acquired")} until its turn to work. */
final class Contender {
    static final String ACQUIRED = "acquired";
    static final String USE = "use";
    static final String RELEASED = "released";

    private final Worker worker;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private volatile Optional<LockQueue.Place> place = Optional.empty();
    private volatile boolean numbered;
    private volatile boolean lost;

    /** @param listener is called with each report before it is recorded */
    Contender(Trial trial, Worker worker, String lock, BiConsumer<Contender, String> listener) {
        this.worker = worker;
        worker.holdAt(report -> report.what().equals(ACQUIRED)).onReport(report -> {
            listener.accept(this, report.what());
            trial.record(at -> switch (report.what()) {
                case ACQUIRED -> new Event.Acquired(at, worker.name(), lock);
                case USE -> new Event.Used(at, worker.name(), lock);
                case RELEASED -> new Event.Released(at, worker.name(), lock);
                default -> new Event.Reported(at, worker.name(), report.what(), report.value());
            });
            reported.add(report.what());
        });
    }

    Worker worker() {
        return worker;
    }

    @Override
    public String toString() {
        return worker.name();
    }

    boolean has(String report) {
        return reported.contains(report);
    }

    /** How its call ended, without an exception's message; empty while it runs. */
    Optional<String> end() {
        return worker.end().map(Program.End::inBrief);
    }

    /** The scenario has taken its session or its znode. */
    void lose() {
        lost = true;
    }

    boolean isLost() {
        return lost;
    }

    boolean holds() {
        return has(ACQUIRED) && !has(RELEASED) && !lost;
    }

    /** Whether it still waits or works with that session. */
    boolean needs(long id) {
        return isQueued() && session() == id && !lost && !has(RELEASED) && !worker.hasExited();
    }

    void queued(LockQueue.Place own, boolean numberedByTheLock) {
        numbered = numberedByTheLock;
        place = Optional.of(own);
    }

    boolean isQueued() {
        return place.isPresent();
    }

    boolean hasEphemeralSequential() {
        return session() != 0 && numbered;
    }

    String znode() {
        return place.map(LockQueue.Place::name).orElse("");
    }

    long session() {
        return place.orElseThrow().session();
    }

    /** Whether that is its znode, or another of the same session. */
    boolean owns(LockQueue.Place other) {
        return isQueued() && (other.name().equals(znode()) || (other.session() != 0 && other.session() == session()));
    }
}
