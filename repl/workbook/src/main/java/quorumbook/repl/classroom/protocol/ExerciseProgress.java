package quorumbook.repl.classroom.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * A learner's progress in an exercise that they have opened.
 *
 * @param started whether the learner has typed, edited, predicted or checked anything in the exercise
 * @param passed whether any {@code /check} of the exercise has passed
 * @param checks how often the learner has run {@code /check}
 * @param lastCheck empty if there was no {@code /check} since the workbook started
 * @param predictions the latest answer to each question, by the question's id
 * @param quizChoices the first answer to each question of {@code /quiz}, as the option's position in the lesson's file, from 1; absent if
 *     the learner has answered none
 */
public record ExerciseProgress(
        String exercise,
        boolean started,
        boolean passed,
        int checks,
        int hints,
        Optional<CheckSummary> lastCheck,
        Map<String, String> predictions,
        Optional<Map<String, Integer>> quizChoices) {
    public ExerciseProgress {
        predictions = Map.copyOf(predictions);
        quizChoices = quizChoices.map(Map::copyOf);
    }

    public ExerciseProgress(
            String exercise,
            boolean started,
            boolean passed,
            int checks,
            int hints,
            Optional<CheckSummary> lastCheck,
            Map<String, String> predictions) {
        this(exercise, started, passed, checks, hints, lastCheck, predictions, Optional.empty());
    }
}
