package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.observe.Observation;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Shows every server with what it says of itself, who is connected, who watches what, and every replica. */
final class ClusterCommand implements Command {
    private static final String WATCH = "--watch";

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public String usage() {
        return "/cluster [--watch]";
    }

    @Override
    public String about() {
        return "show roles, sessions, watches and replicas";
    }

    @Override
    public String more() {
        return "The epoch is the one on the server's disk. A partition's log end and high watermark are what each broker reports "
                + "for its own replica. A consumer group's lag is the high watermark minus its committed offset. "
                + "With `--watch`, the view is updated until you press a key or Ctrl-C.";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty() ? List.of(WATCH) : List.of();
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        Attempt attempt = desk.attempt();
        Optional<Observation> observation = desk.observation();
        if (observation.isEmpty()) {
            return Reply.refused("The state of the servers has not been read yet. Try again in a second.");
        }
        if (words.first().equals(WATCH)) {
            desk.screen().follow(() -> page(attempt, desk.observation().orElse(observation.get())));
            return Reply.done(Page.empty());
        }
        Cluster cluster = attempt.cluster();
        Span shape = Span.faint(cluster.spec().describe() + ", as " + cluster.runtime()
                + ". /kill, /pause, /isolate, /logs take a server's name.");
        return Reply.done(page(attempt, observation.get())
                .then(Page.writing().gap().line(shape).done()));
    }

    private static Page page(Attempt attempt, Observation observation) throws InterruptedException {
        ClusterSight sight = ClusterSight.of(attempt, observation);
        Page page = ClusterPage.of(sight);
        // Without partitions there is nothing to consume, or no broker that answers.
        return sight.partitions().isEmpty()
                ? page
                : page.then(GroupsPage.read(attempt.bench().admin()));
    }
}
