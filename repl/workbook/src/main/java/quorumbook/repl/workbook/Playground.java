package quorumbook.repl.workbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.StandardPort;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.attempt.SessionHost;
import quorumbook.repl.course.PracticeCluster;
import quorumbook.repl.i18n.AnswerWords;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.runtime.AttemptResources;

/**
 * A cluster without an exercise. It has its own session, servers and JVMs and no journal, so it cannot change the attempt at the
 * open lesson or the stored progress.
 */
public final class Playground implements AutoCloseable {
    public static final LabId ID = LabId.of("playground/play");

    private final AttemptResources resources;
    private final SessionHost host;
    private final Lab lab;
    private volatile AttemptSession session;
    private final List<Runnable> portReleaseActions = new ArrayList<>();

    /** Starts the servers in the background. */
    Playground(AppContext app, Screen screen, ClusterSpec cluster) {
        resources = app.newResourcesOnStandardPorts();
        host = new SessionHost(
                () -> {
                    // The servers of a playground that was killed may still have the standard ports.
                    app.removeLeftovers().forEach(sentence -> screen.showEvent(Page.of(Span.faint(sentence))));
                    return resources.clusters();
                },
                Interpreters.of(app, resources, screen),
                screen,
                AnswerWords.NONE);
        lab = new PracticeCluster(ID, cluster);
        session = host.start(lab, 0);
    }

    AttemptSession session() {
        return session;
    }

    /** Starts again on a clean cluster. */
    public void reset() {
        freePorts();
        session = host.start(lab, 0);
    }

    /** The standard ports of the cluster's nodes, whether or not they were free. */
    public static List<StandardPort> standardPorts(ClusterSpec spec) {
        return spec.nodes().stream()
                .map(NodeSpec::id)
                .flatMap(node -> StandardPort.of(node).stream())
                .toList();
    }

    /** Binds the standard ports of servers that are down, so that no other program takes those ports before {@link #freePorts}. */
    public void occupyPorts() {
        Optional<Cluster> ready = session.attemptIfReady().map(Attempt::cluster);
        ready.ifPresent(cluster -> standardPorts(cluster.spec()).stream()
                .filter(port -> cluster.client(port.node()).port() == port.number())
                .filter(port -> List.of(Condition.STOPPED, Condition.DIED).contains(cluster.condition(port.node())))
                .forEach(port -> port.occupy().ifPresent(portReleaseActions::add)));
    }

    /** Releases the ports that {@link #occupyPorts} has bound. Must be called before anything that may start a server. */
    public void freePorts() {
        portReleaseActions.forEach(Runnable::run);
        portReleaseActions.clear();
    }

    /** Stops the playground's clients, then its servers. */
    @Override
    public void close() {
        try (resources) {
            host.close();
        } finally {
            freePorts();
        }
    }
}
