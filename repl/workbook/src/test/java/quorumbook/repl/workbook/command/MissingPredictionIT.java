package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import quorumbook.labs.history.Event;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Workbook;

class MissingPredictionIT extends AtThePrompt {
    private static final String WARNING = "You have not locked in an answer to";

    private CapturingScreen openAnswering(String lesson, String... replies) {
        CapturingScreen attended = new CapturingScreen(replies);
        workbook.close();
        workbook = Workbook.inMemory(app, workbook.content(), attended, () -> 1);
        dialogue = new PromptConversation(workbook);
        workbook.navigator().open(LessonId.of(lesson));
        return attended;
    }

    @Test
    void aDeclinedStepIsNeitherRunNorHandedInAndStopsThePastedLines() throws InterruptedException {
        CapturingScreen attended = openAnswering("zookeeper/first-start", "n", "");

        assertThat(dialogue.submitAll("/start zk1\n/predict after-2 none")).isEqualTo(InputResult.FAILED);
        assertThat(dialogue.submitAll("zkServer.sh start zk1")).isEqualTo(InputResult.FAILED);

        assertThat(attended.text()).contains(WARNING + " after-1.");
        assertThat(workbook.session().attempt().history().all(Event.Done.class)).isEmpty();
        assertThat(workbook.session().typedLines().all()).isEmpty();
    }

    @Test
    void afterAConfirmedStepNoOtherAsksAndALateAnswerIsNotCalledLockedIn() {
        CapturingScreen attended = openAnswering("zookeeper/first-start", "y");

        dialogue.submitAll("/start zk1\n/start zk2\n/predict after-1 none\n/predict");

        assertThat(attended.text()).contains("zk2 started", "does not count").doesNotContain("Locked in");

        dialogue.submitAll("/check\n/check details\n/task");
        assertThat(attended.text()).contains("/reset helps", "Your last check").doesNotContain("/hint helps");
    }

    @Test
    void neitherAnAnsweredStepNorAFileAsks() throws IOException {
        CapturingScreen attended = openAnswering("zookeeper/first-start", "n");

        dialogue.submitAll("/predict after-1 none\n/start zk1");
        dialogue.submitAll("/open " + Files.writeString(folder.resolve("steps.jsh"), "/start zk2"));

        assertThat(attended.text()).contains("zk1 started", "zk2 started").doesNotContain(WARNING);
    }

    @Test
    void aToolAsksForTheQuestionThatItWouldAnswer() {
        CapturingScreen attended = openAnswering("kafka/topics-and-order", "n", "n");

        dialogue.submitAll("kafka-console-producer --topic $topic");
        dialogue.submitAll("kafka-topics --alter --topic $topic --partitions $more");

        assertThat(attended.text()).containsSubsequence(WARNING + " partitions-before", WARNING + " moving-keys");
    }
}
