package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.Turn;

@Tag("smoke")
class CheckCommandIT extends AtThePrompt {
    @Test
    void aLongCheckSaysWhatItIsAtAndThenWhereAClaimBroke() {
        workbook.navigator().open(LessonId.of("zookeeper/compare-and-set"));

        assertThat(dialogue.submit("/check")).isEqualTo(Turn.FAILED);

        assertThat(screen.phases()).contains("checking: part 1 of 6, case 1: other clients may write first");
        assertThat(screen.text()).containsPattern("see .*/timeline [0-9]+");
    }
}
