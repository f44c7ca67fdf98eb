package quorumbook.labs.zookeeper.scheduler;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.WalkAction;
import quorumbook.labs.kit.Worker;

/** The actions that a random walk (a case with random steps) applies to the scheduler's masters. Checks that only one master writes. */
final class MasterActions {
    private static final int MAX_RUNNING = 3;

    private final Case run;
    private final Walk walk;
    private final Masters masters;
    private final Set<Worker> removedByOperator = new HashSet<>();
    private Map<Worker, MasterState> previousStates = Map.of();

    /** A master's state at one call of {@link #expectOneWriter}. It is active if it has changed an assignment while owning these znodes. */
    private record MasterState(List<Masters.ElectionZnode> ownedZnodes, int requests, boolean isActive) {}

    private interface Condition {
        boolean holdsFor(Worker master, List<Masters.ElectionZnode> election);
    }

    MasterActions(Case run, Walk walk, Masters masters) {
        this.run = run;
        this.walk = walk;
        this.masters = masters;
    }

    void declare(Worker first, boolean withPauses) throws Exception {
        previousStates = Map.of(first, new MasterState(masters.electionZnodes(first), 0, true));
        walk.actionOnOneOf("{0} starts", () -> List.of(masters.nextName()), name -> start(masters.add()))
                .when(() -> masters.running().size() < MAX_RUNNING)
                .weight(4);
        action("{0} crashes, and its session ends", this::isFirst, masters::crash)
                .when(() -> masters.running().size() > 1)
                .weight(withPauses ? 1 : 3);
        action(
                        "{0} crashes as a standby, and its session ends",
                        (master, election) -> !isFirst(master, election), masters::crash)
                .when(() -> masters.running().size() == MAX_RUNNING);
        if (withPauses) {
            declarePauses();
        }
    }

    void start(Worker master) throws Exception {
        walk.awaitRequest(masters.launch(master));
    }

    private void declarePauses() {
        action("{0} pauses", (master, election) -> isFirst(master, election) && !walk.isPaused(master), walk::pause)
                .weight(2);
        action("{0} wakes", (master, election) -> walk.isPaused(master), walk::resume)
                .weight(2);
        action("the session of {0} expires", this::isInElection, Worker::expireSessions)
                .weight(2);
        action(
                        "an operator deletes the election znode of {0}",
                        this::isFirst, master -> {
                            removedByOperator.add(master);
                            masters.removeFromElection(master);
                        })
                .weight(3);
    }

    private WalkAction action(String description, Condition condition, Exercise.Step<Worker> effect) {
        return walk.actionOnOneOf(description, () -> running(condition), master -> {
            expectOneWriter();
            effect.run(master);
        });
    }

    private List<Worker> running(Condition condition) throws Exception {
        List<Masters.ElectionZnode> election = masters.election();
        return masters.running().stream()
                .filter(master -> condition.holdsFor(master, election))
                .toList();
    }

    private boolean isInElection(Worker master, List<Masters.ElectionZnode> election) {
        return election.stream().anyMatch(znode -> znode.belongsTo(master));
    }

    /** The walk deletes only the election's oldest znode, because the lesson does not require a standby to notice such a deletion. */
    private boolean isFirst(Worker master, List<Masters.ElectionZnode> election) {
        return election.stream().limit(1).anyMatch(znode -> znode.belongsTo(master));
    }

    /**
     * Whether some master must be assigning tasks now. False if a paused master is in the election, because it may be the elected master. A
     * master whose znode the operator deleted may not have noticed that, so it counts only once it has rejoined.
     */
    boolean isWorkExpected() throws Exception {
        boolean anyMasterCanWork = false;
        for (Worker master : masters.running()) {
            if (!walk.isPaused(master)) {
                anyMasterCanWork |= !removedByOperator.contains(master) || isInElection(master, masters.election());
            } else if (isInElection(master, masters.election())) {
                return false;
            }
        }
        return anyMasterCanWork;
    }

    /**
     * Checks that no other master wrote while a master was active. Replies to different masters are recorded in no defined order, so this
     * method considers only a master that has been active since the previous call.
     */
    void expectOneWriter() throws Exception {
        Map<Worker, Integer> requests = new HashMap<>();
        masters.running()
                .forEach(master -> requests.put(master, run.requests(master).size()));
        List<Masters.ElectionZnode> election = masters.election();
        Map<Worker, MasterState> now = new HashMap<>();
        requests.forEach((master, count) -> {
            List<Masters.ElectionZnode> ownedZnodes =
                    election.stream().filter(znode -> znode.belongsTo(master)).toList();
            boolean keptItsZnodes = !ownedZnodes.isEmpty()
                    && ownedZnodes.equals(previousState(master).ownedZnodes());
            if (keptItsZnodes && previousState(master).isActive()) {
                requests.forEach((other, end) ->
                        masters.expectNoWrite(other, previousState(other).requests(), end, master));
            }
            boolean hasWorked = previousState(master).isActive()
                    || masters.hasAssigned(master, previousState(master).requests(), count);
            now.put(master, new MasterState(ownedZnodes, count, keptItsZnodes && hasWorked));
        });
        previousStates = now;
    }

    private MasterState previousState(Worker master) {
        return previousStates.getOrDefault(master, new MasterState(List.of(), 0, false));
    }
}
