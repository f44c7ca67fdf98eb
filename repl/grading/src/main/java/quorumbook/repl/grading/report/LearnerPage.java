package quorumbook.repl.grading.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;

/** One learner's feedback page. It is handed out alone, so it links to no other file, and names no other learner or known wrong answer. */
public record LearnerPage(Gradebook gradebook, String learner, List<ExercisePart> parts) {
    static String render(Gradebook gradebook, String learner, Function<AttemptResult, Stored> stored) {
        List<ExercisePart> parts = new ArrayList<>();
        for (Gradebook.Exercise exercise : gradebook.exercises()) {
            gradebook
                    .scored(learner, exercise)
                    .ifPresent(scored -> parts.add(new ExercisePart(exercise, scored, stored.apply(scored.result()))));
        }
        return Document.render("report/learner.jte", new LearnerPage(gradebook, learner, parts));
    }

    public boolean hasFailingCases() {
        return parts.stream().anyMatch(part -> !part.failingCases().isEmpty());
    }

    public List<Engine> engines() {
        return gradebook
                .resultsOf(learner)
                .map(AttemptResult::engine)
                .distinct()
                .toList();
    }
}
