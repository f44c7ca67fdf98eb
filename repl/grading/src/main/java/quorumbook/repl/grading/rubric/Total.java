package quorumbook.repl.grading.rubric;

import java.util.Collection;
import java.util.List;

/** A named sum of exercises, such as an assignment. Pages, tables, the terminal and feedback all use the same totals. */
public record Total(String name, List<String> exercises) {
    public Total {
        exercises = List.copyOf(exercises);
    }

    /** @param results the results of one learner */
    public Score of(Collection<Scored> results) {
        return Score.sum(results.stream()
                .filter(each -> exercises.contains(each.result().exercise()))
                .toList());
    }
}
