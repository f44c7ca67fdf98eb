package quorumbook.labs.zookeeper.laterelection;

import static quorumbook.labs.zookeeper.laterelection.LaterElection.THIRD;

import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.probe.EnsembleProbe;

/**
 * Detects an election result after which the learner cannot pass by continuing with the lesson's steps. The learner can still pass by
 * getting zk3 elected and repeating the steps, and the messages say so. They do not name the server that should succeed zk3, because the
 * learner has to predict it.
 */
final class ResetReason {
    private ResetReason() {}

    static Optional<String> of(Evidence evidence, Observation settled) {
        return settled.leader()
                .filter(leader -> !leader.equals(THIRD))
                .flatMap(leader -> mistake(evidence, settled, leader))
                .map(mistake -> Message.of(
                        "{0} The check cannot pass unless zk3 wins a new election and you repeat the steps.", mistake));
    }

    private static Optional<String> mistake(Evidence evidence, Observation settled, NodeId leader) {
        boolean thirdHasLeft = evidence.actions()
                .on(THIRD)
                .where(done -> Actions.verb(done) != Verb.STARTED)
                .first()
                .isPresent();
        if (!thirdHasLeft) {
            return Optional.of(Message.of("{0} was elected, but zk3 has to lead first.", leader));
        }
        if (!leader.equals(NodeId.zk(2))) {
            return Optional.of(Message.of("{0} was elected, which is not the result of the lesson's steps.", leader));
        }
        Deadline deadline = new Steps(evidence).deadline();
        return Stream.of(LaterElection.NEXT_LEADER, LaterElection.TWO_OR_FOUR, LaterElection.ONE_OR_TWO)
                .filter(question -> EnsembleProbe.hasRole(settled, THIRD, Role.DOWN)
                        && question.lastAnswer(evidence, deadline).isEmpty())
                .findFirst()
                .map(question ->
                        Message.of("The election began before you locked in an answer to {0}.", question.id()));
    }
}
