package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Exercise;
import quorumbook.repl.attempt.WrongPredictions;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.proof.Recordings;

/** Changes the predictions in the recording of each exercise's model answer. */
class WrongPredictionsTest {
    @TestFactory
    Stream<DynamicTest> exactlyTheWrongPredictionsAreNamed() {
        return Answers.all().stream()
                .filter(answer -> answer.name().equals("answer")
                        && answer.lab().questions().size() > 1)
                .map(answer -> dynamicTest(answer.id(), () -> {
                    Exercise lab = (Exercise) answer.lab();
                    History right = Recordings.read(answer).run().history();
                    History history = right;
                    List<String> changed = new ArrayList<>();
                    for (String question : lab.questions().keySet()) {
                        Optional<String> wrong = wrongAnswer(lab, right, question);
                        if (wrong.isPresent()) {
                            history = withAnswer(history, question, wrong.get());
                            changed.add(question);
                        }
                        assertThat(named(lab, history)).isEqualTo(changed);
                    }
                }));
    }

    /** One that a check calls wrong while all other answers are right. */
    private static Optional<String> wrongAnswer(Exercise lab, History right, String question) {
        AnswerType<?> type = lab.possibleAnswers(right.given(), question).orElseThrow();
        return Stream.concat(type.choices().stream(), Stream.of(type.example()))
                .filter(text -> Verdicts.claims(Report.of(lab, withAnswer(right, question, text)))
                        .plainText()
                        .contains(question + " is wrong"))
                .findFirst();
    }

    private static List<String> named(Exercise lab, History history) {
        return WrongPredictions.of(lab, Report.of(lab, history)).all().stream()
                .map(Event.Predicted::question)
                .toList();
    }

    private static History withAnswer(History history, String question, String answer) {
        return new History(
                history.given(),
                history.events().stream()
                        .map(event -> event instanceof Event.Predicted old
                                        && old.question().equals(question)
                                ? new Event.Predicted(old.at(), question, answer, old.situation())
                                : event)
                        .toList());
    }
}
