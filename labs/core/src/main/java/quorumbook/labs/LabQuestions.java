package quorumbook.labs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;

/** The predictions that a {@link Lab} asks for. The kit's {@code Exercise} derives most of this from {@code asks}. */
public interface LabQuestions {
    /** The questions that {@code /predict} answers, by id, with the words of the question. */
    default Map<String, String> questions() {
        return Map.of();
    }

    /**
     * Whether an answer has a form that can be judged, be it right or wrong. Any other answer is not locked in.
     */
    default boolean isReadable(Given given, String question, String answer) {
        return true;
    }

    /** An answer in a readable form, shown to a learner whose own was not. It should not give the right answer away. */
    default Optional<String> exampleAnswer(Given given, String question) {
        return Optional.empty();
    }

    /**
     * What has to be remembered of the cluster at the moment when the answer to {@code question} is sealed, so that a
     * judge can tell that it was sealed before the experiment.
     */
    default Map<String, String> situation(Bench bench, String question) throws Exception {
        return Map.of();
    }

    /**
     * Whether this answer of the history meets the deadline that the checks apply to its question. The prompt tells the learner
     * at once if it does not. It is no part of a verdict. It also asks before a server command that would pass the deadline
     * without an answer. A script is never asked.
     */
    default boolean isInTime(History history, Event.Predicted answer) {
        return true;
    }

    /**
     * The questions whose deadline this line of a tool or of Java would pass, so that the prompt can ask first. It is no part of a
     * verdict. For a command that acts on servers, the prompt uses {@link #isInTime}.
     */
    default List<String> questionsDueBefore(Given given, String input) {
        return List.of();
    }

    /** Whether the learner has run the experiment that answers the question. The prompt gives a later answer no tick. */
    default boolean isExperimentDone(Bench bench, String question) throws Exception {
        return false;
    }

    /** Whether a corrected answer earns the tick, because the learner looks it up or repeats the experiment with new values. */
    default boolean canBeAnsweredAgain(String question) {
        return false;
    }

    /**
     * What the last trial measured for a question, whatever was answered. A check ends at the first wrong answer, so its verdict lacks
     * the results for the other questions. It is asked only after such a verdict, and only if every question has an answer.
     */
    default Optional<String> measuredResult(History history, String question) {
        return Optional.empty();
    }
}
