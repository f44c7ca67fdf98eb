package quorumbook.repl.workbook;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.StandardPort;
import quorumbook.lessons.Lesson;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/**
 * A cluster without an exercise. It has its own desk, servers and JVMs and no journal, so it cannot change the attempt at the
 * open lesson or the stored progress.
 */
public final class Playground implements AutoCloseable {
    static final Lesson LESSON = new Lesson(new LessonId("playground", "play"), "Playground", List.of(), Path.of(""));

    private final Station station;
    private final Desk desk;
    private final List<Runnable> occupiedPorts = new ArrayList<>();

    /** Starts the servers in the background. */
    public Playground(Program program, Book book, Screen screen, ClusterSpec cluster) {
        station = program.stationOnStandardPorts();
        desk = new Desk(
                book.withPlayground(cluster),
                screen,
                Optional.empty(),
                () -> 0,
                () -> {
                    // The servers of a playground that was killed may still have the standard ports.
                    program.sweep().forEach(sentence -> screen.happened(Page.of(Span.faint(sentence))));
                    return station.clusters();
                },
                Languages.of(program, station, screen));
        desk.open(LESSON.id());
    }

    public Desk desk() {
        return desk;
    }

    /** The standard ports that the cluster wanted, whether it got them or not. */
    public static List<StandardPort> standardPorts(ClusterSpec spec) {
        return spec.nodes().stream()
                .map(NodeSpec::id)
                .flatMap(node -> StandardPort.of(node).stream())
                .toList();
    }

    /** Keeps other programs off the standard ports of servers that are down, until {@link #freePorts}. */
    public void occupyPorts() {
        Optional<Cluster> ready = desk.attemptNow().map(Attempt::cluster);
        ready.ifPresent(cluster -> standardPorts(cluster.spec()).stream()
                .filter(port -> cluster.client(port.node()).port() == port.number())
                .filter(port -> List.of(Condition.STOPPED, Condition.DIED).contains(cluster.condition(port.node())))
                .forEach(port -> port.occupy().ifPresent(occupiedPorts::add)));
    }

    /** Call it before anything that may start a server. */
    public void freePorts() {
        occupiedPorts.forEach(Runnable::run);
        occupiedPorts.clear();
    }

    /** Ends its clients, then its servers. */
    @Override
    public void close() {
        try (station) {
            desk.close();
        } finally {
            freePorts();
        }
    }
}
