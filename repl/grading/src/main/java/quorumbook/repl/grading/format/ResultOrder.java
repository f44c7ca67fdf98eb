package quorumbook.repl.grading.format;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.repl.file.FileName;
import quorumbook.repl.grading.rubric.Scored;

/** Sorts results by learner and exercise for all formats, so that the output does not depend on the order of grading. */
final class ResultOrder {
    private static final Comparator<Scored> ORDER = Comparator.<Scored, String>comparing(
                    each -> each.result().learner())
            .thenComparing(each -> each.result().exercise())
            .thenComparing(each -> each.result().attempt());

    private ResultOrder() {}

    static List<Scored> sorted(List<Scored> results) {
        return results.stream().sorted(ORDER).toList();
    }

    static Map<String, List<Scored>> byLearner(List<Scored> results) {
        Map<String, List<Scored>> learners = new TreeMap<>();
        for (Scored each : sorted(results)) {
            learners.computeIfAbsent(each.result().learner(), learner -> new ArrayList<>())
                    .add(each);
        }
        return learners;
    }

    /** The exercise's id as a file name, such as {@code zookeeper.tree}. */
    static String nameOfExercise(Scored each) {
        return FileName.of(each.result().exercise().replace('/', '.'));
    }
}
