package quorumbook.labs.kit;

import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;

/**
 * A question that the learner answers with {@code /predict}.
 *
 * @param id also names the lesson's {@code predict} block
 */
public record Question<T>(String id, String text, AnswerType<T> type) {
    static final String READABLE = "an answer to {0}: {1}";

    /** The last answer. Ends the check as failed if there is none, or if it is not readable. */
    public Prediction<T> answer(Evidence evidence) {
        return read(
                evidence, evidence.whole().history().prediction(id).orElseThrow(() -> stopWith(unanswered(evidence))));
    }

    /** The last answer that met the deadline. Without one the check is skipped; {@link Deadline#metBy} says what is missing. */
    public Prediction<T> answer(Evidence evidence, Deadline deadline) {
        return read(
                evidence,
                lastAnswer(evidence, deadline)
                        .orElseThrow(() -> stopWith(skipped("the question {0} must be answered in time", id))));
    }

    public Optional<Event.Predicted> lastAnswer(Evidence evidence, Deadline deadline) {
        return answers(evidence).stream().filter(deadline.inTime()).reduce((earlier, later) -> later);
    }

    /** All answers, the oldest first. */
    public List<Event.Predicted> answers(Evidence evidence) {
        return evidence.whole().all(Event.Predicted.class).stream()
                .filter(answer -> answer.question().equals(id))
                .toList();
    }

    /** Ends the check as failed if the answer is not readable. */
    public Prediction<T> read(Evidence evidence, Event.Predicted answer) {
        T value = type.parse(evidence.given(), answer.answer())
                .orElseThrow(() -> stopWith(expectedAnswer(evidence)
                        .at(answer)
                        .actual("your answer is {0}", Typos.visible(answer.answer()))));
        return new Prediction<>(evidence, answer, value);
    }

    public Verdict unanswered(Evidence evidence) {
        return expectedAnswer(evidence).actual("no answer yet");
    }

    private Failure expectedAnswer(Evidence evidence) {
        return evidence.expected(READABLE, id, type.form()).see("/predict {0} <answer>", id);
    }
}
