package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.InputDispatcher;
import quorumbook.repl.page.Conversation.InputResult;

class ResetAdviceIT extends AtThePrompt {
    private static final String ADVICE = "/reset starts the exercise again.";

    private String outputOf(Function<String, InputResult> typedAt, String text) {
        int before = screen.text().length();
        assertThat(typedAt.apply(text)).isEqualTo(InputResult.DONE);
        return screen.text().substring(before);
    }

    @Test
    void aWrongStartIsPointedOutOnceInEachAttemptAndNeverToASubmission() {
        workbook.navigator().open(LessonId.of("zookeeper/first-start"));

        assertThat(outputOf(dialogue::submitAll, "/start zk2")).contains("zk2 was started before zk1", ADVICE);
        assertThat(outputOf(dialogue::submitAll, "/cluster")).doesNotContain(ADVICE);
        assertThat(outputOf(dialogue::submitAll, "/hint")).contains(ADVICE);
        assertThat(outputOf(dialogue::submitAll, "/reset\nzkServer.sh start zk2"))
                .contains(ADVICE);
        assertThat(outputOf(InputDispatcher.forSubmission(workbook.session())::submitAll, "/start zk4"))
                .doesNotContain(ADVICE);
    }

    @Test
    void aWrongLeaderIsPointedOutWhenAwaitReturns() {
        workbook.navigator().open(LessonId.of("zookeeper/later-election"));

        assertThat(outputOf(dialogue::submitAll, "/start zk1 zk2 zk5\n/await")).contains("zk5 was elected", ADVICE);
    }

    @Test
    void enterOffersTheTaskUntilAServerIsStarted() throws InterruptedException {
        workbook.navigator().open(LessonId.of("zookeeper/first-start"));
        workbook.session().lab().questions().keySet().forEach(id -> dialogue.submit("/predict " + id + " none"));
        while (!workbook.lesson().reading().isAtTask()) {
            dialogue.submit("/next");
        }
        Eventually.holds(Duration.ofMinutes(2), () -> dialogue.suggestedInput().equals(Optional.of("/task")));
        assertThat(dialogue.suggestedInput()).contains("/task");
        dialogue.submit("/start zk1");
        assertThat(dialogue.suggestedInput()).contains("/check");
    }
}
