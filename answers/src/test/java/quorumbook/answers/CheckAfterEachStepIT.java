package quorumbook.answers;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Failure;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.WrongPredictions;
import quorumbook.repl.attempt.command.Verdicts;
import quorumbook.repl.proof.Answer;

/** Types a model answer, and checks after each of its steps, as a beginner does. The work is right so far, and no verdict may deny that. */
class CheckAfterEachStepIT {
    private static final String BLAMES_THE_STEPS =
            "differs? from the task|as the task describes|did not follow|in another order|too late";

    @TempDir
    Path temp;

    @TestFactory
    @Tag("proof")
    Stream<DynamicTest> noVerdictCallsAnUnfinishedModelAnswerWrong() {
        return Answers.selectedLabs().stream()
                .filter(lab -> lab.programs() == 0 && !lab.questions().isEmpty())
                .map(lab -> dynamicTest(
                        lab.id().toString(), () -> checkAfterEachStep(lab.id().toString())));
    }

    @Test
    @Tag("ci")
    void aPredictionIsNotWrongBeforeItsExperiment() throws Exception {
        checkAfterEachStep("zookeeper/node-kinds");
    }

    private void checkAfterEachStep(String id) throws Exception {
        Answer model = Answers.withIds(List.of(id + "/answer")).get(0);
        SoftAssertions softly = new SoftAssertions();
        try (TypingLearner learner =
                new TypingLearner(Files.createTempDirectory(temp, "data"), LessonId.of(id), model.seed())) {
            Report report = learner.check();
            for (String step : learner.inputs(model.text())) {
                learner.type(step);
                report = learner.check();
                String page = "%s after %s%n%s"
                        .formatted(id, step, Verdicts.claims(report).plainText());
                softly.assertThat(page).doesNotContainPattern(BLAMES_THE_STEPS);
                softly.assertThat(WrongPredictions.of(model.lab(), report).all())
                        .as(page)
                        .isEmpty();
                softly.assertThat(report.judged()).as(page).noneMatch(report::passesLate);
                softly.assertThat(report.judged()).as(page).noneMatch(each -> Failure.suggestsReset(each.verdict()));
            }
            softly.assertThat(report.outcome()).as(learner.transcript()).isEqualTo(Verdict.Outcome.PASS);
        }
        softly.assertAll();
    }
}
