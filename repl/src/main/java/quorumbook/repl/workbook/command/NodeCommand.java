package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Does something to servers, and shows the proof. */
final class NodeCommand implements Command {
    private final String name;
    private final String about;
    private final JointVerb verb;
    private final Function<List<NodeId>, List<List<NodeId>>> turns;
    private final BiConsumer<Attempt, NodeId> before;

    /** What is done to one node. */
    @FunctionalInterface
    interface Verb {
        Proof on(Cluster cluster, NodeId node);
    }

    /** What is done to several nodes at the same time. */
    @FunctionalInterface
    interface JointVerb {
        List<Proof> on(Cluster cluster, List<NodeId> nodes);
    }

    private NodeCommand(
            String name,
            String about,
            JointVerb verb,
            Function<List<NodeId>, List<List<NodeId>>> turns,
            BiConsumer<Attempt, NodeId> before) {
        this.name = name;
        this.about = about;
        this.verb = verb;
        this.turns = turns;
        this.before = before;
    }

    /** Takes the nodes in turn, as they are named. */
    static NodeCommand inTurn(String name, String about, Verb verb) {
        return new NodeCommand(
                name,
                about,
                (cluster, nodes) ->
                        nodes.stream().map(node -> verb.on(cluster, node)).toList(),
                nodes -> nodes.stream().map(List::of).toList(),
                (attempt, node) -> {});
    }

    /** The same, once the lab has brought each server what it reads. */
    static NodeCommand starting(String name, String about, Verb verb) {
        NodeCommand command = inTurn(name, about, verb);
        return new NodeCommand(
                name,
                about,
                command.verb,
                command.turns,
                (attempt, node) -> attempt.lab().supply(attempt.bench(), node));
    }

    /** Takes all nodes at the same time. */
    static NodeCommand together(String name, String about, JointVerb verb) {
        return new NodeCommand(name, about, verb, List::of, (attempt, node) -> {});
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String usage() {
        return "/" + name + " NODE…";
    }

    @Override
    public String about() {
        return about;
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return Nodes.names(desk).stream()
                .filter(node -> !before.all().contains(node))
                .toList();
    }

    @Override
    public boolean isPartOfSubmission() {
        return true;
    }

    @Override
    public Reply run(Desk desk, Words words) throws InterruptedException {
        Attempt attempt = desk.attempt();
        if (words.isEmpty()) {
            return Reply.refused("Name a server, as in /" + name + " "
                    + attempt.cluster().spec().nodes().get(0).id() + ". /cluster lists the servers.");
        }
        List<NodeId> nodes = words.all().stream()
                .map(word -> Nodes.named(attempt.cluster(), word))
                .distinct()
                .toList();
        Page.Writing page = Page.writing();
        for (List<NodeId> turn : turns.apply(nodes)) {
            turn.forEach(node -> before.accept(attempt, node));
            for (Proof proof : verb.on(attempt.cluster(), turn)) {
                attempt.done(proof);
                page.indented(
                        2,
                        Span.strong(proof.node() + " " + proof.verb()),
                        Span.faint("  " + String.join("; ", proof.evidence())));
            }
        }
        return Reply.done(page.done());
    }
}
