package quorumbook.repl.classroom.protocol;

import java.util.List;

/**
 * The progress in the exercises that have changed. It holds states instead of events, so sending it twice does no harm.
 *
 * @param lesson the open lesson; empty if there is none
 * @param first whether this is the first update since the workbook started or joined
 */
public record ProgressUpdate(String lesson, boolean first, List<ExerciseProgress> exercises) {
    public ProgressUpdate {
        exercises = List.copyOf(exercises);
    }
}
