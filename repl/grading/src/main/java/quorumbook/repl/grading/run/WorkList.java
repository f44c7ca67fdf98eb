package quorumbook.repl.grading.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.repl.course.CourseContent;

/**
 * The waiting grading tasks, grouped by the kind of cluster that they need. A worker gets tasks for its current cluster as long as there
 * are any. Thread-safe.
 */
public final class WorkList {
    private final Map<Shape, Deque<Paper>> waiting = new LinkedHashMap<>();
    private final Map<Integer, Shape> held = new HashMap<>();
    private final Set<Shape> last = new HashSet<>();

    /**
     * A kind of cluster that tasks need.
     *
     * @param atOnce how many workers may have such a cluster at the same time; at least 1
     */
    public record Shape(String words, int atOnce) {
        static Shape of(ClusterSpec cluster, Jobs jobs) {
            if (cluster instanceof HandInstalled) {
                // Two ensembles that learners install manually may use the same ports.
                return new Shape(cluster.toString(), 1);
            }
            return new Shape(cluster.toString(), jobs.all());
        }
    }

    /** Determines the kind of cluster that a task needs. */
    @FunctionalInterface
    public interface Shapes {
        Shape of(Paper paper);

        /** Uses the clusters that the course's exercises declare. */
        static Shapes of(CourseContent content, Jobs jobs) {
            return paper -> Shape.of(content.lab(paper.exercise()).orElseThrow().cluster(), jobs);
        }
    }

    WorkList(List<Paper> papers, Shapes shapes) {
        List<Paper> sorted = new ArrayList<>(papers);
        sorted.sort(Comparator.comparing((Paper paper) -> paper.exercise().toString())
                .thenComparing(Paper::learner));
        sorted.forEach(paper -> waiting.computeIfAbsent(shapes.of(paper), any -> new ArrayDeque<>())
                .add(paper));
    }

    /** The next task for the worker; empty if no task is waiting, or none may run in parallel with those of the other workers. */
    synchronized Optional<Paper> next(int worker) {
        Optional<Shape> own = Optional.ofNullable(held.remove(worker));
        Optional<Shape> shape = own.filter(waiting::containsKey).or(this::another);
        if (shape.isEmpty()) {
            return Optional.empty();
        }
        held.put(worker, shape.get());
        Deque<Paper> papers = papers(shape.get());
        Paper next = papers.remove();
        if (papers.isEmpty()) {
            waiting.remove(shape.get());
        }
        return Optional.of(next);
    }

    /** Postpones the worker's current kind of cluster until no other tasks are available. */
    synchronized void putLast(int worker) {
        Optional.ofNullable(held.remove(worker)).ifPresent(last::add);
    }

    /** Chooses the kind of cluster with the most waiting tasks per worker. Postponed kinds come last. */
    private Optional<Shape> another() {
        return waiting.keySet().stream()
                .filter(shape -> holders(shape) < shape.atOnce())
                .max(Comparator.comparing((Shape shape) -> !last.contains(shape))
                        .thenComparingDouble(shape -> papers(shape).size() / (1.0 + holders(shape))));
    }

    private Deque<Paper> papers(Shape shape) {
        return Objects.requireNonNull(waiting.get(shape));
    }

    private long holders(Shape shape) {
        return held.values().stream().filter(shape::equals).count();
    }
}
