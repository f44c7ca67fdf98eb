package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Suggestion;

/** Tab where real servers know how to go on. */
class PromptCompleterIT extends AtThePrompt {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void aPathGoesOnBehindAGivenValueThatStaysAsTyped() throws Exception {
        at("zookeeper/tree");
        String root = workbook.session().given().value("root");
        String old = workbook.session().given().value("old");

        assertThat(offered("zk ls $root/")).containsExactly("$root/" + old);
        assertThat(offered("zk ls ${root}/" + old.charAt(0))).containsExactly("${root}/" + old);
        assertThat(offered("zk ls " + root + "/")).containsExactly(root + "/" + old);
        assertThat(offered("zk ls $root/$old/")).isNotEmpty().allMatch(path -> path.startsWith("$root/$old/"));
        assertThat(offered("zk ls /")).contains("/zookeeper", root);
    }

    @Test
    void theServersAreAskedBeforeAnythingWasTyped() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/tree"));

        assertThat(Eventually.holds(PATIENCE, () -> offered("zk ls /").contains("/zookeeper")))
                .isTrue();
        assertThat(offered("zk.getDat")).containsExactly("getData(");
    }

    @Test
    void givenValuesAreOfferedAnywhereInAWord() throws Exception {
        at("zookeeper/tree");

        assertThat(offered("zk ls $ro")).containsExactly("$root");
        assertThat(offered("zk ls ${ro")).containsExactly("${root}");
        assertThat(offered("zk ls $root/$ol")).containsExactly("$old");
    }

    @Test
    void aServersDataFilesAreOfferedOneNameAtATime() throws Exception {
        at("zookeeper/tree");

        assertThat(offered("zkSnap")).containsExactly("zkSnapShotToolkit.sh");
        assertThat(offered("cat z")).containsExactly("zk1/");
        assertThat(offered("zkSnapShotToolkit.sh zk1/ver")).containsExactly("zk1/version-2/");
        assertThat(offered("zkSnapShotToolkit.sh zk1/version-2/s")).contains("zk1/version-2/snapshot.0");
    }

    @Test
    void topicsAreOfferedWhereverOneIsNamed() throws Exception {
        at("kafka/topics-and-order");
        assertThat(dialogue.submit("kafka-topics --create --topic parcels")).isEqualTo(InputResult.DONE);

        assertThat(offered("kafka-topics --describe --topic p")).containsExactly("parcels");
        assertThat(offered("kafka-configs --describe --entity-type topics --entity-name "))
                .contains("parcels");
        assertThat(offered("kafka-configs --describe --entity-type brokers --entity-name "))
                .isEmpty();
    }

    private void at(String lesson) throws InterruptedException {
        workbook.navigator().open(LessonId.parse(lesson).orElseThrow());
        workbook.session().attempt();
    }

    private List<String> offered(String line) {
        return dialogue.complete(line, line.length()).stream()
                .map(Suggestion::text)
                .toList();
    }
}
