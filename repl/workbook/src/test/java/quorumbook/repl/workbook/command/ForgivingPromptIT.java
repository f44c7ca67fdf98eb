package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.HelpCommand;

/** What people bring along from tutorials, at a prompt with a real ZooKeeper server. */
@Tag("ci")
class ForgivingPromptIT extends AtThePrompt {
    @BeforeEach
    void openAnExercise() {
        workbook.navigator().open(LessonId.of("zookeeper/tree"));
    }

    private String outputOf(String text) {
        int before = screen.text().length();
        dialogue.submitAll(text);
        return screen.text().substring(before);
    }

    @Test
    void commandsFromTutorialsWork() {
        assertThat(outputOf("ls /\ncreate /box empty\nzk set /box full\nzk get /box"))
                .contains("zk ls /", "full")
                .doesNotContain("Error");
        assertThat(outputOf("zk ls2 /box")).contains("ls -s", "numChildren");
        assertThat(outputOf("zk set /box two words")).contains("stores only the first word, \"two\"", "needs quotes");

        assertThat(outputOf("zk set /box v 0")).contains("zk set -v 0 /box v");
        assertThat(outputOf("String place = \"/box\"\nzk rmr $place\nzk ls /"))
                .contains("deleteall")
                .doesNotContain("[box");
        assertThat(outputOf("echo ruok | nc localhost 2181")).contains("imok");
        // The notice that zk1 serves comes from a poll, and may appear during any of these commands.
        assertThat(outputOf("zk srvr zk1 | grep Mode"))
                .contains("Mode: standalone")
                .doesNotContain("Zxid");
        assertThat(outputOf("zk connect localhost:2181\nzk ls /")).contains("stands for", "zookeeper]");
        assertThat(outputOf("/hint")).contains("hint 1 of");
        assertThat(dialogue.complete("kafka-", 6)).hasSizeBetween(20, 40);
    }

    @Test
    void theLearnersLoggerIsShownAndTheUsualAddressesAreRefused() {
        assertThat(
                        outputOf(
                                "var log = org.slf4j.LoggerFactory.getLogger(\"shop\");\nlog.debug(\"de\" + \"tail\"); log.info(\"open at {}\", 9);"))
                .contains("open at 9")
                .doesNotContain("detail");
        assertThat(outputOf("new ZooKeeper(\"localhost:2181\", 3000, event -> {})"))
                .contains("Use connectString()");
        assertThat(
                        outputOf(
                                "org.apache.kafka.clients.admin.Admin.create(Map.of(\"bootstrap.servers\", \"localhost:9092\"))"))
                .contains("Use bootstrapServers()");
    }

    @Test
    void everyHelpTopicHasAnExample() {
        for (String topic : HelpCommand.TOPICS) {
            assertThat(outputOf("/help " + topic)).containsPattern("(?s)```.*" + topic + ".*```");
        }
    }
}
