package quorumbook.labs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;

/** The predictions that a {@link Lab} asks for. The kit's {@code Exercise} derives most of this from {@code asks}. */
public interface LabQuestions {
    /** The text of each question that the learner answers with {@code /predict}, by the question's id. */
    default Map<String, String> questions() {
        return Map.of();
    }

    /** Whether an answer has a form that can be judged, whether it is right or wrong. Any other answer is not locked in. */
    default boolean isReadable(Given given, String question, String answer) {
        return true;
    }

    /** An answer in a readable form, shown to a learner whose answer was unreadable. It should not reveal the right answer. */
    default Optional<String> exampleAnswer(Given given, String question) {
        return Optional.empty();
    }

    /**
     * The facts about the cluster to store with an answer at the moment when it is locked in. From them a check can determine whether the
     * answer was given before the experiment.
     */
    default Map<String, String> situation(Bench bench, String question) throws Exception {
        return Map.of();
    }

    /**
     * Whether this answer in the history meets the deadline that the checks apply to its question. The result is not part of a verdict. If
     * it is false, the prompt tells the learner at once. The prompt also asks for confirmation before a server command that would pass the
     * deadline of an unanswered question. A script is never asked for confirmation.
     */
    default boolean isInTime(History history, Event.Predicted answer) {
        return true;
    }

    /**
     * The questions whose deadline would pass if this tool command or Java input ran, so that the prompt can ask the learner first. The
     * result is not part of a verdict. For a command that acts on servers, the prompt uses {@link #isInTime}.
     */
    default List<String> questionsDueBefore(Given given, String input) {
        return List.of();
    }

    /** Whether the learner has run the experiment that answers the question. The prompt shows no check mark for a later answer. */
    default boolean isExperimentDone(Bench bench, String question) throws Exception {
        return false;
    }

    /** Whether a corrected answer gets a check mark, because the learner looks it up or repeats the experiment with new values. */
    default boolean canBeAnsweredAgain(String question) {
        return false;
    }

    /**
     * What the last trial measured for a question, whatever was answered. A check stops at the first wrong answer, so its verdict lacks the
     * results for the other questions. This method is called only after such a verdict, and only if every question has an answer.
     */
    default Optional<String> measuredResult(History history, String question) {
        return Optional.empty();
    }
}
