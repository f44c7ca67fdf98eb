package quorumbook.repl.classroom.protocol;

import java.util.Map;
import java.util.Optional;

/**
 * How far a learner is in an exercise that they have opened.
 *
 * @param started whether they have typed, predicted or checked anything in it
 * @param passed whether any check of it has passed
 * @param lastCheck empty if there was none since the workbook started
 * @param predictions the latest answer to each question, by the question's id
 */
public record ExerciseProgress(
        String exercise,
        boolean started,
        boolean passed,
        int checks,
        int hints,
        Optional<CheckSummary> lastCheck,
        Map<String, String> predictions) {
    public ExerciseProgress {
        predictions = Map.copyOf(predictions);
    }
}
