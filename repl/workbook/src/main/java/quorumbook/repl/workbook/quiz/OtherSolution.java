package quorumbook.repl.workbook.quiz;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.Lab;
import quorumbook.labs.kit.Drill;
import quorumbook.lessons.Lesson;
import quorumbook.repl.proof.Answer;

/**
 * A right answer that is shown beside the learner's own solution.
 *
 * @param advice when to choose this solution, as Markdown; empty if the lesson does not say
 * @param code empty if the answers are not installed, or must not be shown
 */
public record OtherSolution(String name, String advice, Optional<String> code) {
    /**
     * The other solutions, beginning with the solutions that the lesson describes, in the lesson's order. In a drill, the learner repairs a
     * problem whose cause is drawn from the seed. The repairs of other causes are left out, because the learner has yet to solve them.
     *
     * @param rightAnswers the answers whose code may be shown
     * @param seed the seed of the attempt that passed
     */
    public static List<OtherSolution> of(Lesson lesson, Lab lab, List<Answer> rightAnswers, long seed) {
        Map<String, OtherSolution> all = new LinkedHashMap<>();
        lesson.answerNotes()
                .forEach(note ->
                        all.put(note.answer(), new OtherSolution(note.answer(), note.text(), Optional.empty())));
        all.putIfAbsent(modelName(lab, seed), new OtherSolution(modelName(lab, seed), "", Optional.empty()));
        for (Answer answer : rightAnswers) {
            String advice = Optional.ofNullable(all.get(answer.name()))
                    .map(OtherSolution::advice)
                    .orElse("");
            all.put(answer.name(), new OtherSolution(answer.name(), advice, Optional.of(code(answer.text()))));
        }
        return all.values().stream()
                .filter(each -> each.code().isPresent() || !each.advice().isEmpty())
                .filter(each -> !(lab instanceof Drill drill) || each.repairsSameCause(drill, rightAnswers, seed))
                .toList();
    }

    /** The name of the answer that {@code /answer} shows. */
    public static String modelName(Lab lab, long seed) {
        return lab instanceof Drill drill
                ? drill.answerName("answer", drill.causes().drawnBy(seed))
                : "answer";
    }

    private boolean repairsSameCause(Drill drill, List<Answer> rightAnswers, long seed) {
        return name.equals(modelName(drill, seed))
                || rightAnswers.stream()
                        .filter(answer -> answer.name().equals(name))
                        .anyMatch(answer -> drill.causes()
                                .drawnBy(answer.seed())
                                .equals(drill.causes().drawnBy(seed)));
    }

    /** A submission without the comments at its top, which are meant for graders and authors. */
    public static String code(String submission) {
        return submission
                .lines()
                .dropWhile(line -> line.isBlank() || line.startsWith("//"))
                .collect(Collectors.joining("\n"))
                .stripTrailing();
    }
}
