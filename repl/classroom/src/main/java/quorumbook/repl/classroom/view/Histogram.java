package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.room.Curriculum;

/** The learners' latest predictions for one question. They are discussed before the experiment, so the right answer is not marked. */
public record Histogram(String id, String question, int answered, List<Bar> bars) {
    private static final int MAX_BARS = 6;

    public record Bar(String answer, int learners) {}

    static List<Histogram> of(Curriculum.Exercise exercise, List<LearnerStatus> learners) {
        return exercise.questions().entrySet().stream()
                .map(question -> of(exercise, question.getKey(), question.getValue(), learners))
                .toList();
    }

    private static Histogram of(
            Curriculum.Exercise exercise, String id, String question, List<LearnerStatus> learners) {
        Map<String, Integer> counts = new TreeMap<>();
        learners.stream()
                .flatMap(each -> each.learner().progress(exercise.id()).stream())
                .filter(progress -> progress.predictions().containsKey(id))
                .forEach(progress -> counts.merge(progress.predictions().getOrDefault(id, ""), 1, Integer::sum));
        List<Bar> bars = new ArrayList<>();
        counts.forEach((answer, count) -> bars.add(new Bar(answer, count)));
        bars.sort(Comparator.comparingInt(Bar::learners).reversed());
        if (bars.size() > MAX_BARS) {
            List<Bar> rare = bars.subList(MAX_BARS - 1, bars.size());
            Bar other = new Bar(Texts.of("{0} other answers", rare.size()), sum(rare));
            rare.clear();
            bars.add(other);
        }
        return new Histogram(id, question, sum(bars), bars);
    }

    private static int sum(List<Bar> bars) {
        return bars.stream().mapToInt(Bar::learners).sum();
    }
}
