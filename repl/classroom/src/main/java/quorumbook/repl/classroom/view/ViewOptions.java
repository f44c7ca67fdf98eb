package quorumbook.repl.classroom.view;

/**
 * The view of the teacher's page that one browser has requested.
 *
 * @param projector whether to leave out names, and all text that people wrote and that may contain a name
 * @param exercise the id of the exercise to focus on; any other text selects the exercise that most learners have open
 */
public record ViewOptions(boolean projector, String exercise) {}
