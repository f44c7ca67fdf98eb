package quorumbook.repl.attempt.command;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Attempt;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Implements the commands that act on nodes, such as {@code /kill}, and shows the proof that each action took effect. */
record NodeCommand(Command command) implements CommandHandler<AttemptSession> {
    private static final Map<Command, Verb> VERBS = Map.of(
            Command.START, Verb.STARTED,
            Command.STOP, Verb.STOPPED,
            Command.KILL, Verb.KILLED,
            Command.RESTART, Verb.RESTARTED,
            Command.PAUSE, Verb.PAUSED,
            Command.RESUME, Verb.RESUMED,
            Command.ISOLATE, Verb.ISOLATED,
            Command.REJOIN, Verb.REJOINED,
            Command.WIPE, Verb.WIPED);

    @Override
    public List<String> choices(AttemptSession session, CommandArguments before) {
        return ApplicationControl.namesWithServers(session).stream()
                .filter(node -> !before.all().contains(node))
                .toList();
    }

    @Override
    public Reply run(AttemptSession session, CommandArguments arguments) throws InterruptedException {
        Attempt attempt = session.attempt();
        Cluster cluster = attempt.cluster();
        if (arguments.isEmpty()) {
            return Reply.refused(Message.of(
                    "Name a server, as in /{0} {1}. /cluster lists the servers.",
                    command.word(), cluster.spec().nodes().get(0).id()));
        }
        List<NodeId> nodes = nodes(session, arguments);
        Page.Builder page = Page.builder();
        Optional<Application> application = arguments.all().stream()
                .flatMap(word -> ApplicationControl.named(session, word).stream())
                .findFirst();
        if (application.isPresent()) {
            page.indented(2, Span.strong(ApplicationControl.apply(command, application.get())));
        }
        if (command == Command.STOP && !nodes.isEmpty()) {
            // Stop all the nodes at once, so that they hold no election between the stops.
            attempt.act(() -> cluster.stop(nodes)).forEach(proof -> show(proof, page));
            return Reply.done(page.build());
        }
        for (NodeId node : nodes) {
            if (command == Command.START || command == Command.RESTART) {
                attempt.lab().supply(attempt.bench(), node);
            }
            attempt.act(() -> List.of(apply(cluster, node))).forEach(proof -> show(proof, page));
        }
        if (command == Command.KILL && arguments.all().contains(LeaderWord.LEADER)) {
            session.screen().show(page.build());
            // Wait for the new leader. Otherwise a lesson's next example may reach a follower that is just closing its
            // connections.
            Eventually.Sight<Observation> unused =
                    AwaitCommand.awaitSettled(session, Members.of(cluster), Instant.now());
            return Reply.done(Page.empty());
        }
        return Reply.done(page.build());
    }

    /** The events that the command would add to the history. */
    List<Event.Done> plannedActions(AttemptSession session, CommandArguments arguments) throws InterruptedException {
        Verb verb = VERBS.get(command);
        if (verb == null) {
            return List.of();
        }
        Cluster cluster = session.attempt().cluster();
        Instant now = Instant.now();
        return nodes(session, arguments).stream()
                .filter(node -> verb != Verb.STARTED || cluster.condition(node) != Condition.RUNNING)
                .map(node -> new Event.Done(now, new Proof(node, verb.id(), now, List.of("planned"))))
                .toList();
    }

    private static List<NodeId> nodes(AttemptSession session, CommandArguments arguments) throws InterruptedException {
        Cluster cluster = session.attempt().cluster();
        return LeaderWord.replaceIn(arguments.all(), session).stream()
                .filter(word -> ApplicationControl.named(session, word).isEmpty())
                .map(word -> Nodes.named(cluster, word))
                .distinct()
                .toList();
    }

    private Proof apply(Cluster cluster, NodeId node) {
        return switch (command) {
            case START -> cluster.start(node);
            case KILL -> cluster.kill(node);
            case RESTART -> cluster.restart(node);
            case PAUSE -> cluster.pause(node);
            case RESUME -> cluster.resume(node);
            case ISOLATE -> cluster.isolate(node);
            case REJOIN -> cluster.rejoin(node);
            case WIPE -> cluster.wipe(node);
            default -> throw new IllegalStateException(command + " does not act on one server");
        };
    }

    private static void show(Proof proof, Page.Builder page) {
        List<String> evidence = proof.evidence().stream()
                .filter(each -> !isAboutClosedPort(each))
                .toList();
        page.indented(
                2,
                Span.strong(Message.of("{0} {1}", proof.node(), Message.of(proof.verb()))),
                Span.faint(Message.of("  {0}", Texts.join("; ", evidence))));
    }

    /** Evidence of a closed port stays in the history but is not shown, because a learner would mistake it for an error. */
    private static boolean isAboutClosedPort(String evidence) {
        return Texts.sourceOf(evidence)
                .filter(source -> source.template().equals(Proof.PORT_IS_CLOSED))
                .isPresent();
    }
}
