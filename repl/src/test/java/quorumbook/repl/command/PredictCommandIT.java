package quorumbook.repl.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.desk.Conversation.Turn;

@Tag("smoke")
class PredictCommandIT extends AtADesk {
    @Test
    void warnsOfAnAnswerThatNobodyCanJudgeAndListsWhatIsSealed() {
        desk.open(LessonId.of("zookeeper/node-kinds"));

        assertThat(dialogue.submit("/predict after-delete seven")).isEqualTo(Turn.DONE);
        assertThat(screen.text()).contains("In this form it cannot be judged.").doesNotContain("Now try it.");
        assertThat(dialogue.submit("/predict after-delete 7")).isEqualTo(Turn.DONE);
        assertThat(screen.text()).contains("Sealed: after-delete = 7. Now try it.");

        dialogue.submit("/predict");
        assertThat(screen.text()).contains("Which number does the next one get?  Sealed: 7");
    }
}
