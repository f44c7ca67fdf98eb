package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.Turn;

class ResetAdviceIT extends AtADesk {
    private static final String ADVICE = "/reset starts the exercise again.";

    private String outputOf(Dialogue typedAt, String text) {
        int before = screen.text().length();
        assertThat(typedAt.submitAll(text)).isEqualTo(Turn.DONE);
        return screen.text().substring(before);
    }

    @Test
    void aWrongStartIsPointedOutOnceInEachAttemptAndNeverToASubmission() {
        desk.open(LessonId.of("zookeeper/first-start"));

        assertThat(outputOf(dialogue, "/start zk2")).contains("zk2 was started before zk1", ADVICE);
        assertThat(outputOf(dialogue, "/cluster")).doesNotContain(ADVICE);
        assertThat(outputOf(dialogue, "/reset\nzkServer.sh start zk2")).contains(ADVICE);
        assertThat(outputOf(Dialogue.unattended(desk), "/start zk4")).doesNotContain(ADVICE);
    }

    @Test
    void aWrongLeaderIsPointedOutWhenAwaitReturns() {
        desk.open(LessonId.of("zookeeper/later-election"));

        assertThat(outputOf(dialogue, "/start zk1 zk2 zk5\n/await")).contains("zk5 was elected", ADVICE);
    }
}
