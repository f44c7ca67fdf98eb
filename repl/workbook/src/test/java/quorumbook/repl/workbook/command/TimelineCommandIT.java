package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;

@Tag("smoke")
class TimelineCommandIT extends AtThePrompt {
    @Test
    void drawsTheAttemptAndWritesItForABrowser(@TempDir Path folder) {
        workbook.navigator().open(LessonId.of("zookeeper/first-start"));
        dialogue.submit("/start zk1");

        assertThat(dialogue.submit("/timeline")).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("zk1 started");

        assertThat(dialogue.submit("/timeline --all")).isEqualTo(InputResult.DONE);
        assertThat(screen.text()).contains("you typed /start zk1");

        Path page = folder.resolve("attempt.html");
        assertThat(dialogue.submit("/timeline --html " + page)).isEqualTo(InputResult.DONE);
        assertThat(page).content().contains("<svg", "zk1 started");
        assertThat(screen.text()).contains(page.toUri().toString());
    }
}
