package quorumbook.labs.zookeeper.lock;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.observe.SessionEnd;
import quorumbook.labs.observe.Stored;

/** All copies of a trial: which znode belongs to which, and which holds the lock. */
final class Contenders {
    private final Trial trial;
    private final String lock;
    private final LockQueue queue;
    private final List<Contender> all;

    /** A copy's znode went before it had finished its work. */
    private volatile boolean leftEarly;

    Contenders(Trial trial, String lock, LockQueue queue) {
        this.trial = trial;
        this.lock = lock;
        this.queue = queue;
        this.all = trial.workers("copy", LockScenario.COPIES).stream()
                .map(worker -> new Contender(trial, worker, lock, this::checkQueued))
                .toList();
    }

    /** Copies are numbered from 1. */
    Contender get(int number) {
        return all.get(number - 1);
    }

    List<Contender> all() {
        return all;
    }

    /** A copy that works must be in the queue. If its znode is gone, its report or the next copy's may arrive first. */
    private void checkQueued(Contender copy, String report) {
        if (!register(copy) || leftEarly) {
            return;
        }
        Stream<Contender> working = switch (report) {
            case Contender.USE, Contender.RELEASED -> Stream.of(copy).filter(each -> !each.isLost());
            case Contender.ACQUIRED -> all.stream().filter(each -> each != copy && each.holds());
            default -> Stream.empty();
        };
        working.filter(each -> queue.places().stream().noneMatch(each::owns))
                .findFirst()
                .ifPresent(left -> {
                    leftEarly = true;
                    trial.note(LockNotes.LEFT_THE_QUEUE, Message.of("{0} had not reported released", left));
                });
    }

    /** Assigns the one unowned znode to the copy, before anything else is recorded of it. Returns whether it has a znode. */
    synchronized boolean register(Contender copy) {
        if (!copy.isQueued()) {
            queue.places().stream()
                    .filter(place -> all.stream().noneMatch(other -> other.owns(place)))
                    .findFirst()
                    .ifPresent(place -> {
                        boolean numbered = queue.hasNumbered(place.name());
                        copy.queued(place, numbered);
                        if (!numbered) {
                            trial.note(LockNotes.NOT_NUMBERED.of(copy), place.name());
                        }
                        trial.note(LockNotes.ZNODE.of(copy), new LockNotes.Queued(place.session() != 0, place.name()));
                        LockNotes.sequence(place.name())
                                .ifPresent(number ->
                                        trial.record(at -> new Event.Queued(at, copy.toString(), lock, number)));
                    });
        }
        return copy.isQueued();
    }

    /** Adds a znode of the lab's at the end of the queue, named like that of the first copy, and returns its name. */
    String addPlaceholder() {
        return queue.add(get(1).znode());
    }

    /** Describes a copy whose call has ended while its znode stays, which blocks the queue for ever. */
    Optional<String> abandonedZnode() {
        // In this order: a correct copy deletes its znode before it ends.
        List<Contender> ended = all.stream()
                .filter(copy -> copy.isQueued() && copy.end().isPresent())
                .toList();
        List<LockQueue.Place> places = ended.isEmpty() ? List.of() : queue.places();
        return ended.stream()
                .filter(copy -> places.stream().anyMatch(place -> place.session() == copy.session()))
                .map(copy -> Message.of(
                        "{0} {1} and left its znode in the queue",
                        copy, copy.end().orElseThrow()))
                .findFirst();
    }

    /** A machine that freezes for a session timeout takes the lock from any program, so then nothing can be judged. */
    void requireSessions() {
        List<SessionEnd> ends = Stored.on(trial.cluster(), NodeId.zk(1)).sessionEnds();
        for (Contender copy : all) {
            if (ends.stream().anyMatch(end -> end.expired() && copy.needs(end.session()))) {
                throw new ClusterException(
                        "The session of " + copy + " expired, and the lab did not cause that. Is the machine busy?");
            }
        }
    }

    boolean isExclusionBroken() {
        return leftEarly || all.stream().filter(Contender::holds).count() > 1;
    }

    boolean laterOneAcquired(Contender than) {
        return all.stream().skip(all.indexOf(than) + 1L).anyMatch(copy -> copy.has(Contender.ACQUIRED));
    }
}
