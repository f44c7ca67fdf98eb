package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;

/**
 * The points of one check, after any cap that a failed safety check has put on the exercise.
 *
 * @param id the id of the check
 * @param safety whether a failure of the check caps the points of the exercise
 * @param open whether the check could not be judged, through no fault of the learner, so that its points are not final
 */
public record CheckPoints(String id, BigDecimal earned, BigDecimal max, boolean safety, boolean open) {}
