package quorumbook.labs.zookeeper.firststart;

import static quorumbook.labs.kit.Verdicts.firstFailureOf;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.ElectionOrder;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.probe.EnsembleProbe;

/**
 * Judges the order in which the learner started the servers, and the predictions of the leader.
 *
 * @param actions the learner's actions since the last time that all servers were down, so that the learner can wipe the disks and try again
 */
record StartChecks(Evidence evidence, Elections elections, Actions actions) {
    static final String NOT_STARTED = "zk{0} has not been started yet";

    private static final int SERVERS = 5;
    private static final int MAJORITY = 3;

    static StartChecks of(Evidence evidence) {
        List<Event.Done> actions = new ArrayList<>();
        Set<NodeId> running = new HashSet<>();
        for (Event.Done done : evidence.actions().all()) {
            switch (Actions.verb(done)) {
                case STARTED, RESTARTED -> running.add(Actions.node(done));
                case STOPPED, KILLED -> running.remove(Actions.node(done));
                default -> {
                    // Other actions neither start nor stop a server.
                }
            }
            actions.add(done);
            if (running.isEmpty()) {
                actions.clear();
            }
        }
        return new StartChecks(evidence, new Elections(evidence), new Actions(actions));
    }

    private Actions starts() {
        return actions.of(Verb.STARTED);
    }

    private int startsBefore(Event.Predicted answer) {
        return starts().where(evidence.before(answer)::contains).all().size();
    }

    Deadline deadline(int server) {
        return new Deadline(Message.of("zk{0} is started", server), answer -> startsBefore(answer) < server);
    }

    private List<Event.Predicted> answersAfter(int started) {
        return evidence.all(Event.Predicted.class).stream()
                .filter(answer -> startsBefore(answer) == started)
                .toList();
    }

    private static List<NodeId> servers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(NodeId::zk).toList();
    }

    Verdict inOrder() {
        List<NodeId> started = starts().nodes();
        Failure failure =
                evidence.expected("{0} are started in this order, and nothing else is done to them", servers(SERVERS));
        if (started.isEmpty()) {
            return failure.see("/start zk1").actual("no server is started");
        }
        Actions others = actions.where(done -> Actions.verb(done) != Verb.STARTED);
        if (others.first().isPresent()) {
            return failure.see("/cluster")
                    .at(others.first().get())
                    .needsReset()
                    .actual(
                            "{0} was {1}",
                            others.nodes().get(0),
                            Message.of(others.first().get().proof().verb()));
        }
        if (!started.equals(servers(started.size()))) {
            return failure.see("/cluster").at(Event.Done.class).needsReset().actual("started: {0}", started);
        }
        if (started.size() <= MAJORITY || leaderAfter(MAJORITY).isPresent()) {
            return pass("started: {0}", started);
        }
        // If zk4 joins before the first three servers have elected a leader, zk4 may become the leader.
        return !answersAfter(MAJORITY).isEmpty() || elections.leaders().isEmpty()
                ? unknownThen(Elections.RESET, "no server says that three of them had a leader when zk4 was started")
                : evidence.expected("zk1, zk2 and zk3 have a leader when zk4 is started")
                        .see("/await")
                        .at(starts().all().get(MAJORITY))
                        .needsReset()
                        .actual("zk4 was started before 3 servers had a leader");
    }

    Verdict beganEmpty() {
        List<NodeId> started = starts().nodes().stream().distinct().toList();
        Failure failure = evidence.expected("a first vote with epoch 0 and zxid 0x0 from each server");
        if (started.isEmpty()) {
            return failure.see("/cluster").actual("no server is started");
        }
        for (NodeId server : started) {
            Optional<Event.Voted> first = elections.firstVote(server);
            // A server never votes for a server that is behind it, so any vote with epoch 0 shows that the voter's disk
            // was empty.
            if (evidence.has(EnsembleProbe.LOG_TRUNCATED.of(server))
                    && first.filter(vote -> vote.epoch() == 0).isEmpty()) {
                return unknownThen(Elections.RESET, "the server log of {0} has lost its first votes", server);
            }
            Event.Voted vote = require(first, "{0} has not logged a vote yet", server);
            if (vote.epoch() != 0) {
                return failure.see("/logs {0} 100", server)
                        .at(vote)
                        .needsReset()
                        .actual(
                                "{0} came with epoch {1} and zxid {2}: it kept them from an earlier run",
                                server, vote.epoch(), vote.zxid());
            }
        }
        return pass("first votes (epoch, zxid, server): {0}", firstVotes(started));
    }

    private List<String> firstVotes(List<NodeId> servers) {
        return servers.stream()
                .flatMap(server -> elections.firstVote(server).stream())
                .map(Elections::describe)
                .toList();
    }

    Verdict answeredInTime() {
        return IntStream.rangeClosed(1, SERVERS)
                .mapToObj(this::answeredInTime)
                .filter(Verdict.Fail.class::isInstance)
                .findFirst()
                .orElse(pass("five answers, each before its start"));
    }

    private Verdict answeredInTime(int server) {
        return unlessStartIsDue(server - 1, deadline(server).metBy(evidence, FirstStart.QUESTIONS.get(server - 1)));
    }

    /** If fewer than {@code servers} servers have been started, replaces a failure with a request to start the next server. */
    private Verdict unlessStartIsDue(int servers, Verdict verdict) {
        int next = starts().all().size() + 1;
        return verdict instanceof Verdict.Fail && next <= servers
                ? evidence.expected("you start zk{0} next", next)
                        .see("/start zk{0}", next)
                        .actual(NOT_STARTED, next)
                : verdict;
    }

    Verdict judgePredictions(int first, int last) {
        return firstFailureOf(IntStream.rangeClosed(first, last).boxed().toList(), started -> {
            Optional<Optional<NodeId>> leader = leaderAfter(started);
            if (leader.isEmpty()) {
                return skipped("start zk{0} first", started);
            }
            Prediction<Optional<NodeId>> prediction =
                    FirstStart.QUESTIONS.get(started - 1).answer(evidence, deadline(started));
            String name = leader.get().map(NodeId::toString).orElse(Message.of("nobody"));
            if (!prediction.value().equals(leader.get())) {
                return unlessDisturbed(
                        explainLeader(prediction.wrong().see("/logs zk{0} 100", started), started, name));
            }
            return prediction.right("{0} leads", name);
        });
    }

    private Verdict explainLeader(Failure failure, int started, String leader) {
        if (started < MAJORITY) {
            return failure.actual("{0} leads: a majority of 5 is 3 votes, and only {1} can vote", leader, started);
        }
        return started == MAJORITY
                ? failure.actual(
                        "{0} leads: the first votes, as (epoch, zxid, server), were {1}; epochs and zxids are equal, so the highest number won",
                        leader, firstVotes(servers(started)))
                : failure.actual(
                        "{0} leads: zk{1} found a leader that a majority follows, and joined it", leader, started);
    }

    /**
     * The leader after {@code started} servers were started. It comes from the current roles, the roles recorded with a prediction, or the
     * server logs. The outer Optional is empty if the leader is unknown, and the inner Optional is empty if there was no leader.
     */
    private Optional<Optional<NodeId>> leaderAfter(int started) {
        List<Event.Done> starts = starts().all();
        if (starts.size() <= started) {
            return elections
                    .settled()
                    .filter(now -> starts.size() == started)
                    .flatMap(now -> Optional.of(leader(server -> now.of(server).map(EnsembleProbe::state))));
        }
        Optional<Event.Predicted> answer = answersAfter(started).stream()
                .filter(each -> EnsembleProbe.SETTLED.in(each).orElse(false))
                .reduce((earlier, later) -> later);
        if (answer.isPresent()) {
            return Optional.of(leader(server -> EnsembleProbe.STATE.of(server).in(answer.get())));
        }
        Optional<NodeId> logged = elections.leaders().stream()
                .filter(led -> ElectionOrder.wasBefore(evidence, led.server(), led, starts.get(started)))
                .map(Event.Led::server)
                .reduce((earlier, later) -> later);
        return logged.isPresent() || started < MAJORITY ? Optional.of(logged) : Optional.empty();
    }

    private static Optional<NodeId> leader(Function<NodeId, Optional<String>> state) {
        return servers(SERVERS).stream()
                .filter(server -> state.apply(server).equals(Optional.of("leader")))
                .findFirst();
    }

    Verdict thirdLeadsAll() {
        Verdict states = elections.haveStates(
                servers(SERVERS), "zk1 follower, zk2 follower, zk3 leader, zk4 follower, zk5 follower");
        return unlessStartIsDue(SERVERS, unlessDisturbed(states));
    }

    private Verdict unlessDisturbed(Verdict verdict) {
        return elections.unlessDisturbed(verdict, elections.leaders().size() > 1);
    }
}
