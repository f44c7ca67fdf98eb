package quorumbook.repl.grading.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;

/** One learner's feedback. It is handed out alone, so it links to no other file, and names no other learner or known wrong answer. */
public record LearnerPage(Gradebook book, String learner, List<ExercisePart> parts) {
    static String render(Gradebook book, String learner, Function<AttemptResult, Stored> stored) {
        List<ExercisePart> parts = new ArrayList<>();
        for (Gradebook.Exercise exercise : book.exercises()) {
            book.scored(learner, exercise)
                    .ifPresent(scored -> parts.add(new ExercisePart(exercise, scored, stored.apply(scored.result()))));
        }
        return Document.render("report/learner.jte", new LearnerPage(book, learner, parts));
    }

    public boolean hasFailingCases() {
        return parts.stream().anyMatch(part -> !part.failingCases().isEmpty());
    }

    public List<Engine> engines() {
        return book.of(learner).map(AttemptResult::engine).distinct().toList();
    }
}
