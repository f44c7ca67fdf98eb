package quorumbook.labs.zookeeper.laterelection;

import static quorumbook.labs.zookeeper.laterelection.LaterElection.THIRD;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;

/** Compares the learner's actions with the steps of the lesson later-election, in which the leader zk3 fails and is replaced. */
record Steps(Evidence evidence) {
    /** The lesson's steps, in groups within which any order is allowed. A number n starts server n, and -n takes it down. */
    private static final List<Set<Integer>> LESSON_STEPS =
            List.of(Set.of(1, 2, 3), Set.of(4, 5), Set.of(-4, -5), Set.of(-3), Set.of(4));

    Deadline deadline() {
        Evidence beforeElection = electionStart().map(evidence::before).orElse(evidence);
        // Also compare epochs: a learner who restarts zk3 and kills it again has already seen zk3's successor, which
        // began a later epoch. An answer given after that epoch began is too late.
        long epoch = ElectionStanding.thirdEpoch(evidence.history()).orElse(Long.MAX_VALUE);
        return new Deadline(
                "a server is started after zk3 has failed",
                answer -> beforeElection.contains(answer)
                        && LaterElection.LATEST_EPOCH.in(answer).orElse(0L) <= epoch);
    }

    boolean hasBegunElection() {
        return electionStart().isPresent();
    }

    /** Returns the first action that brought up a server after zk3 was taken down for the last time. */
    private Optional<Event.Done> electionStart() {
        return evidence.actions()
                .on(THIRD)
                .where(done -> !Actions.verb(done).bringsUp())
                .last()
                .flatMap(takenDown -> evidence.since(takenDown)
                        .actions()
                        .where(done -> Actions.verb(done).bringsUp())
                        .first());
    }

    /**
     * Whether there were more elections than the lesson's steps cause, although the learner followed the steps. zk3 must have been the
     * first leader. A learner who starts zk4 and zk5 too early gets a different first leader, and causes the extra election by stopping
     * that leader.
     */
    boolean hadExtraElections() {
        List<Event.Led> leaders = new Elections(evidence).leaders();
        return leaders.size() > (electionStart().isPresent() ? 2 : 1)
                && leaders.get(0).server().equals(THIRD)
                && actionsMatchLesson();
    }

    private boolean actionsMatchLesson() {
        Deque<Set<Integer>> groups =
                LESSON_STEPS.stream().map(HashSet::new).collect(Collectors.toCollection(ArrayDeque::new));
        for (Event.Done done : evidence.actions().all()) {
            int step = switch (Actions.verb(done)) {
                case STARTED -> Actions.node(done).number();
                case STOPPED, KILLED, PAUSED -> -Actions.node(done).number();
                default -> 0;
            };
            if (groups.isEmpty() || !groups.getFirst().remove(step)) {
                return false;
            }
            groups.removeIf(Set::isEmpty);
        }
        return true;
    }
}
