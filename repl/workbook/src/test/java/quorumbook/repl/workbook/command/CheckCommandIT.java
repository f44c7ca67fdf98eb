package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;

@Tag("smoke")
class CheckCommandIT extends AtThePrompt {
    @Test
    void aLongCheckSaysWhatItIsAtAndThenWhereAClaimBroke() {
        workbook.navigator().open(LessonId.of("zookeeper/compare-and-set"));

        assertThat(dialogue.submit("/check")).isEqualTo(InputResult.FAILED);

        assertThat(screen.phases()).contains("checking: part 1 of 7, case 1: other clients may write first");
        assertThat(screen.text()).containsPattern("see .*/timeline [0-9]+");
    }

    @Test
    void theFailingCaseIsOfferedUntilTheLearnerWorksAgainOrWrittenAsAFile() {
        workbook.navigator().open(LessonId.of("zookeeper/compare-and-set"));
        assertThat(FailureOffer.make(workbook, true).isEmpty()).isTrue();
        dialogue.submitAll("void increment(String mine) throws Exception { zk.exists(mine, false); }\n/check");

        assertThat(FailureOffer.make(workbook, false).plainText())
                .contains(workbook.failureFile().toUri().toString());
        assertThat(workbook.failureFile()).content(StandardCharsets.UTF_8).contains("mine");
        assertThat(dialogue.suggestedInput().orElse("")).isNotEqualTo("/web");

        assertThat(FailureOffer.make(workbook, true).plainText()).startsWith("Press Enter");
        dialogue.submit("/hint");
        assertThat(dialogue.suggestedInput()).contains("/web");
        dialogue.submit("int changed = 1");
        assertThat(dialogue.suggestedInput().orElse("")).isNotEqualTo("/web");
    }
}
