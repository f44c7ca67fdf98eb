package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;

/** Kafka's tools with the shell syntax and the addresses that tutorials use. */
class KafkaPipesIT extends AtThePrompt {
    @Test
    void recordsGoInAndOutThroughPipesAndFiles() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/topics-and-order"));
        Path in = Files.writeString(folder.resolve("in.txt"), "one\ntwo\n");
        Path out = folder.resolve("out.txt");

        InputResult turn = dialogue.submitAll("""
                ./kafka-topics.sh --bootstrap-server kafka1:9092 --create --topic pears --replication-factor 3
                kafka-console-producer --topic pears < %s
                echo three | kafka-console-producer --bootstrap-server 127.0.0.1:9092 --topic pears
                kafka-console-consumer --topic pears --from-beginning | head -3 | grep t > %s
                kafka-dump-log --files kafka2/pears-0 | grep -c "Log starting offset"
                String victim = "kafka3"
                /kill $victim
                """.formatted(in, out));

        assertThat(turn).as(screen.text()).isEqualTo(InputResult.DONE);
        assertThat(out).hasContent("two\nthree\n");
        assertThat(screen.text()).contains("\n1\n", "kafka3 killed");
        assertThat(workbook.lesson().submission())
                .contains("<<END\none\ntwo\nEND")
                .doesNotContain("in.txt");

        assertThat(dialogue.submit("kafka-topics --zookeeper localhost:2181 --list"))
                .isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).contains("--bootstrap-server has taken its place");
    }
}
