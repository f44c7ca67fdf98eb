package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;

@Tag("smoke")
class PredictCommandIT extends AtThePrompt {
    @Test
    void anUnreadableAnswerIsNotLockedInAndGetsAnExample() {
        workbook.navigator().open(LessonId.of("zookeeper/node-kinds"));

        assertThat(dialogue.submit("/predict after-delete seven")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text())
                .contains("not locked in", "/predict after-delete 42")
                .doesNotContain("Locked in");
        dialogue.submit("/predict");
        assertThat(screen.text()).doesNotContain("Locked in");

        dialogue.submit("int next = 7");
        int number = List.copyOf(workbook.session().lab().questions().keySet()).indexOf("after-delete") + 1;
        assertThat(dialogue.submit("/predict " + number + " $next")).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("Locked in: after-delete = 7.");
        dialogue.submit("/predict after-delete eight");
        dialogue.submit("/predict");
        assertThat(screen.text()).contains("Which number does the next one get?  Locked in: 7");
    }

    @Test
    void aCorrectedAnswerIsComparedWithTheLastExperimentUnlessSomethingElseHasChanged() {
        workbook.navigator().open(LessonId.of("zookeeper/first-watch"));
        dialogue.submitAll(workbook.content().answer(workbook.lesson().id()).orElseThrow() + "\n/predict two-sets 2");
        assertThat(dialogue.submit("/check")).isEqualTo(InputResult.FAILED);

        assertThat(dialogue.submitAll("zk ls /\n/predict two-sets 1\n/check")).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("still solves", "was not repeated", "~ right, but");

        dialogue.submitAll("zk delete $shop/price\n/predict two-sets 1");
        assertThat(dialogue.submit("/check")).isEqualTo(InputResult.FAILED);
    }
}
