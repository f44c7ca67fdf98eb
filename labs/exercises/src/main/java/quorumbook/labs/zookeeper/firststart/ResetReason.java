package quorumbook.labs.zookeeper.firststart;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Question;
import quorumbook.labs.observe.Observation;

/** Finds a mistake after which the learner must reset and begin again with empty servers. Wrong predictions are left to the checks. */
final class ResetReason {
    private ResetReason() {}

    static Optional<String> of(Evidence evidence, Optional<Observation> settled) {
        StartChecks start = StartChecks.of(evidence);
        return wrongStart(start)
                .or(() -> otherAction(start.actions()))
                .or(() -> settled.flatMap(Observation::leader)
                        .filter(leader -> !leader.equals(NodeId.zk(3)))
                        .map(leader -> Message.of("{0} leads, and not the server that the first three elect", leader)))
                .map(mistake -> Message.of("{0}, so this first start cannot pass the check.", mistake));
    }

    private static Optional<String> wrongStart(StartChecks start) {
        List<NodeId> started =
                start.actions().of(Verb.STARTED).nodes().stream().distinct().toList();
        for (int number = 1; number <= started.size(); number++) {
            NodeId server = started.get(number - 1);
            if (server.number() != number) {
                return Optional.of(Message.of("{0} was started before zk{1}", server, number));
            }
            Question<?> question = FirstStart.QUESTIONS.get(number - 1);
            if (question.lastAnswer(start.evidence(), start.deadline(number)).isEmpty()) {
                return Optional.of(
                        Message.of("{0} was started before you locked in an answer to {1}", server, question.id()));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> otherAction(Actions actions) {
        return actions.where(done -> Actions.verb(done) != Verb.STARTED)
                .first()
                .map(done -> Message.of(
                        "{0} was {1}",
                        Actions.node(done), Message.of(done.proof().verb())));
    }
}
