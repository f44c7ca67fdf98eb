package quorumbook.repl.attempt.command;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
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
import quorumbook.repl.attempt.ClientEvents;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Implements the commands that act on nodes and jobs, such as {@code /kill}, and shows the proof that each action took effect. */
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

    /** The command that ends each fault. */
    static final Map<Command, Command> HEALS = Map.of(
            Command.STOP, Command.START,
            Command.KILL, Command.START,
            Command.PAUSE, Command.RESUME,
            Command.ISOLATE, Command.REJOIN);

    static Verb verbOf(Command command) {
        return Objects.requireNonNull(VERBS.get(command));
    }

    @Override
    public List<String> choices(AttemptSession session, CommandArguments before) {
        Stream<String> clients =
                session.isPlayground() ? Stream.of("job", ClientEvents.OUTSIDE, RoleWords.LEADER) : Stream.empty();
        return Stream.concat(ApplicationControl.namesWithServers(session).stream(), clients)
                .filter(node -> !before.all().contains(node))
                .toList();
    }

    @Override
    public Reply run(AttemptSession session, CommandArguments arguments) throws IOException, InterruptedException {
        Cluster cluster = session.attempt().cluster();
        FaultArguments targets = parse(session, arguments);
        if (targets.servers().isEmpty() && !targets.hasClients()) {
            return Reply.refused(Message.of(
                    "Name a server, as in /{0} {1}. /cluster lists the servers.",
                    command.word(), cluster.spec().nodes().get(0).id()));
        }
        List<RoleWords.Server> servers = servers(session, targets);
        List<NodeId> nodes = servers.stream().map(RoleWords.Server::node).toList();
        if (HEALS.containsKey(command)) {
            nodes.forEach(session.rolesAtFault()::remove);
            servers.forEach(server -> session.rolesAtFault().put(server.node(), server.portable()));
        }
        Consumer<Optional<Duration>> recordWithRoles = duration -> {
            if (session.isPlayground()) {
                List<String> roles =
                        servers.stream().map(RoleWords.Server::portable).toList();
                session.typedLines()
                        .rewriteRunningInput("/" + command.word() + " "
                                + new FaultArguments(roles, targets.jobs(), targets.hasOutside(), duration).text());
            }
        };
        recordWithRoles.accept(targets.duration());
        if (targets.duration().isPresent()) {
            actForAWhile(session, targets, nodes, recordWithRoles);
            return Reply.done(Page.empty());
        }
        Page.Builder page = Page.builder();
        Optional<Application> application = targets.servers().stream()
                .flatMap(word -> ApplicationControl.named(session, word).stream())
                .findFirst();
        if (application.isPresent()) {
            page.indented(2, Span.strong(ApplicationControl.apply(command, application.get())));
        }
        act(session, targets.jobs(), targets.hasOutside(), nodes, page);
        if (command == Command.KILL && targets.servers().contains(RoleWords.LEADER)) {
            session.screen().show(page.build());
            // Wait for the new leader. Otherwise a lesson's next example may reach a follower that is just closing its
            // connections.
            Eventually.Sight<Observation> unused =
                    AwaitCommand.awaitSettled(session, Members.of(cluster), Instant.now());
            return Reply.done(Page.empty());
        }
        return Reply.done(page.build());
    }

    private FaultArguments parse(AttemptSession session, CommandArguments arguments) {
        FaultArguments targets =
                FaultArguments.parse(command, arguments, session.lab().cluster());
        if (session.hasExercise() && targets.hasClients()) {
            // A hand-in has no jobs.
            session.typedLines().dropRunningInput();
        }
        if (session.hasExercise()
                && (targets.duration().isPresent()
                        || targets.hasClients() && !targets.servers().isEmpty())) {
            throw new IllegalArgumentException(
                    "In an exercise, type each step by itself, and without a time. /play has no such limit.");
        }
        return targets;
    }

    private void act(
            AttemptSession session, List<Integer> jobs, boolean onOutside, List<NodeId> nodes, Page.Builder page)
            throws IOException, InterruptedException {
        Attempt attempt = session.attempt();
        for (int job : jobs) {
            page.page(new ClientActions(session).onJob(command, job));
        }
        if (onOutside) {
            page.page(new ClientActions(session).onOutside(command));
        }
        if (command == Command.STOP && !nodes.isEmpty()) {
            // Stop all the nodes at once, so that they hold no election between the stops.
            attempt.act(() -> attempt.cluster().stop(nodes)).forEach(proof -> show(proof, page));
            return;
        }
        for (NodeId node : nodes) {
            if (command == Command.START || command == Command.RESTART) {
                attempt.lab().supply(attempt.bench(), node);
            }
            attempt.act(() -> List.of(apply(attempt.cluster(), node))).forEach(proof -> show(proof, page));
        }
    }

    /** Acts, waits and heals. Whatever was done is healed also after Ctrl-C, or if a later action fails. */
    private void actForAWhile(
            AttemptSession session, FaultArguments targets, List<NodeId> nodes, Consumer<Optional<Duration>> recordTime)
            throws IOException, InterruptedException {
        Cluster cluster = session.attempt().cluster();
        Map<NodeId, Condition> before = cluster.conditions();
        List<Integer> brokenJobs = new ArrayList<>();
        boolean isOutsideBroken = false;
        Page.Builder faults = Page.builder();
        long startNanos = System.nanoTime();
        try {
            for (int job : targets.jobs()) {
                act(session, List.of(job), false, List.of(), faults);
                brokenJobs.add(job);
            }
            act(session, List.of(), targets.hasOutside(), List.of(), faults);
            isOutsideBroken = targets.hasOutside();
            act(session, List.of(), false, nodes, faults);
            session.screen().show(faults.build());
            Duration duration = targets.duration().orElseThrow();
            session.screen().busy(Message.of("the fault lasts {0}; Ctrl-C ends it now", TypedDuration.write(duration)));
            session.clientEvents().watch(duration);
        } catch (InterruptedException e) {
            // Ctrl-C only shortens the fault.
            recordTime.accept(
                    Optional.of(Duration.ofNanos(System.nanoTime() - startNanos).truncatedTo(ChronoUnit.SECONDS)));
        } finally {
            Command heal = Objects.requireNonNull(HEALS.get(command));
            // A job may have ended by itself meanwhile.
            Set<Integer> running =
                    session.interpreters().tools().jobs().runningCommands().keySet();
            brokenJobs.removeIf(job -> heal != Command.START && !running.contains(job));
            Page.Builder healed = Page.builder();
            new NodeCommand(heal)
                    .act(
                            session,
                            brokenJobs,
                            isOutsideBroken,
                            nodes.stream()
                                    .filter(node -> cluster.condition(node) != before.get(node))
                                    .toList(),
                            healed);
            session.screen().show(healed.build());
        }
    }

    /** The events that the command would add to the history. */
    List<Event.Done> plannedActions(AttemptSession session, CommandArguments arguments) throws InterruptedException {
        Verb verb = VERBS.get(command);
        if (verb == null) {
            return List.of();
        }
        Cluster cluster = session.attempt().cluster();
        Instant now = Instant.now();
        return servers(session, parse(session, arguments)).stream()
                .map(RoleWords.Server::node)
                .filter(node -> verb != Verb.STARTED || cluster.condition(node) != Condition.RUNNING)
                .map(node -> new Event.Done(now, new Proof(node, verb.id(), now, List.of("planned"))))
                .toList();
    }

    private List<RoleWords.Server> servers(AttemptSession session, FaultArguments targets) throws InterruptedException {
        return new RoleWords(session, command)
                .resolve(targets.servers().stream()
                        .filter(word -> ApplicationControl.named(session, word).isEmpty())
                        .toList());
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
