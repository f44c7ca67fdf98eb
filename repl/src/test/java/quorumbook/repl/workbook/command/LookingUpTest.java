package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.look.Look;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.look.Row;

class LookingUpTest extends AtThePrompt {
    @ParameterizedTest
    @CsvSource({
        "MIN.insync.replicas, acks",
        "org.apache.zookeeper.KeeperException$BadVersionException:, compare-and-set",
        "RecordTooLargeException, acks",
        "message.max.bytes, acks",
        "__consumer_offsets, offset-commits",
        "CommitFailedException, consumer-groups",
        "session timeout, sessions"
    })
    void searchFindsSettingsExceptionsAndWords(String words, String lesson) {
        assertThat(dialogue.submit("/search " + words)).isEqualTo(Turn.DONE);
        assertThat(screen.text()).contains("/goto " + lesson + " ");
    }

    @Test
    void searchTakesNoRegularExpression() {
        dialogue.submit("/search (.*[");
        assertThat(screen.text()).contains("No lesson contains '(.*['.");
    }

    @Test
    void aPartThatDoesNotExistOpensNothing() {
        assertThat(dialogue.submit("/goto tree 99")).isEqualTo(Turn.FAILED);
        assertThat(screen.text()).contains("has no part 99");
        assertThat(dialogue.prompt()).isEqualTo("first-steps> ");
    }

    @Test
    void theFirstScreenOfHelpHasWhatABeginnerNeeds() {
        dialogue.submit("/help");

        assertThat(new PageWriter(Look.plain())
                        .rows(screen.pages().get(0), 80).stream()
                                .limit(22)
                                .map(Row::text)
                                .collect(Collectors.joining("\n")))
                .contains("zk", "/next", "/task", "/check", "/hint", "/reset", "/search", "/exit");
    }

    @Test
    void theLongHelpHasTheRealLimits() {
        dialogue.submitAll("/help ask\n/help play");

        assertThat(screen.text().replace('\n', ' '))
                .contains(
                        "last " + Limits.SHARED_LINES + " lines",
                        "servers (default " + PlayOptions.DEFAULT_SERVERS,
                        "brokers (default " + PlayOptions.DEFAULT_BROKERS,
                        "up to " + PlayOptions.MOST);
    }
}
