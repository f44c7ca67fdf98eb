package quorumbook.labs.zookeeper.firststart;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.ElectionOrder;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.EnsembleProbe;

/**
 * The learner starts five empty servers one by one, and predicts the leader before each start. When a prediction is made, the exercise
 * waits for stable server roles, and records them. If no prediction follows a start, the leader after that start is read from the server
 * logs.
 */
public final class FirstStart extends Exercise {
    static final List<Question<Optional<NodeId>>> QUESTIONS = List.of(
            leaderAfterStart(1, "zk1 alone has been started. Who leads?"),
            leaderAfterStart(2, "zk1 and zk2 have been started. Who leads?"),
            leaderAfterStart(3, "zk1, zk2 and zk3 have been started. Who leads?"),
            leaderAfterStart(4, "zk4 has joined them. Who leads?"),
            leaderAfterStart(5, "zk5 has joined them too. Who leads?"));

    public FirstStart() {
        super(named("zookeeper/first-start")
                .on(Ensemble.of(QUESTIONS.size()).stopped())
                .asks(QUESTIONS.toArray(Question<?>[]::new))
                .inspect(EnsembleProbe::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Optional<NodeId> third = Optional.of(NodeId.zk(3));
        return Optional.of(new PartialCredit()
                .shares(6, "two-are-no-majority", "later-ones-follow")
                .shares(3, "third-start-decides")
                .shares(2, "servers-started-in-order", "third-server-leads-all")
                .withoutShare("answers-were-sealed-in-time")
                .independent(
                        "servers-began-empty",
                        "answers-were-sealed-in-time",
                        "two-are-no-majority",
                        "third-start-decides",
                        "later-ones-follow")
                .onlyWith(
                        "servers-began-empty",
                        "servers-started-in-order",
                        "two-are-no-majority",
                        "third-start-decides",
                        "later-ones-follow")
                .onlyWith(
                        "answers-were-sealed-in-time",
                        "servers-started-in-order",
                        "two-are-no-majority",
                        "third-start-decides",
                        "later-ones-follow")
                .independent("third-server-leads-all")
                .predicts("two-are-no-majority", QUESTIONS.get(0), Optional.empty())
                .predicts("two-are-no-majority", QUESTIONS.get(1), Optional.empty())
                .predicts("third-start-decides", QUESTIONS.get(2), third)
                .predicts("later-ones-follow", QUESTIONS.get(3), third)
                .predicts("later-ones-follow", QUESTIONS.get(4), third));
    }

    private static Question<Optional<NodeId>> leaderAfterStart(int started, String text) {
        return new Question<>("after-" + started, text, AnswerType.serverOrNone());
    }

    @Override
    public void beforeAction(Bench bench) {
        ElectionOrder.record(bench);
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws InterruptedException {
        return EnsembleProbe.situation(bench);
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return ResetReason.of(Evidence.of(history), settled);
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        int server = QUESTIONS.stream().map(Question::id).toList().indexOf(answer.question()) + 1;
        return StartChecks.of(Evidence.of(history)).deadline(server).inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String order = "servers-started-in-order";
        String inTime = "answers-were-sealed-in-time";
        String startNext = "Start zk{0} next, so that the check can judge your answer.";
        return List.of(
                check(
                                order,
                                "the servers were started one by one, zk1 first",
                                e -> StartChecks.of(e).inOrder())
                        .onFailure("The servers were not started as the task describes.")
                        .onFailure("no server is started", "No server has been started.")
                        .onFailure("{0} was {1}", "You did more to {0} than start it.")
                        .onFailure("started: {0}", "You started the servers in the order {0}.")
                        .onFailure(
                                "zk1, zk2 and zk3 have a leader when zk4 is started",
                                "You started zk4 before there was a leader."),
                check(
                                "servers-began-empty",
                                "every server began with nothing on its disk",
                                e -> StartChecks.of(e).beganEmpty())
                        .onFailure("A server started with data from an earlier run.")
                        .after(order),
                check(
                                inTime,
                                "each answer was locked in before its server was started",
                                e -> StartChecks.of(e).answeredInTime())
                        .onFailure(StartChecks.NOT_STARTED, startNext)
                        .after(order),
                check(
                                "two-are-no-majority",
                                "you predicted what one and two of five servers can do",
                                e -> StartChecks.of(e).judgePredictions(1, 2))
                        .after(order),
                check(
                                "third-start-decides",
                                "you predicted the leader once three servers run",
                                e -> StartChecks.of(e).judgePredictions(3, 3))
                        .after(order),
                check(
                                "later-ones-follow",
                                "you predicted what the fourth and the fifth server change",
                                e -> StartChecks.of(e).judgePredictions(4, 5))
                        .after(order),
                check(
                                "third-server-leads-all",
                                "zk3 leads all five servers",
                                e -> StartChecks.of(e).thirdLeadsAll())
                        .onFailure("The ensemble does not have zk3 as its leader with four followers.")
                        .onFailure(StartChecks.NOT_STARTED, startNext)
                        .after(inTime));
    }
}
