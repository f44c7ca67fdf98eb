package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;

/** An open page must not change what checks count. {@link ElectionInBrowserIT} covers an exercise that counts every zxid. */
class VerdictsWithOpenPageIT extends WorkbookWithPage {
    @Test
    void thePageAddsNoSessionWatchOrTransaction() throws Exception {
        solve("zookeeper/first-watch");
        List<String> before = counters();
        openPage();
        awaitPage("watched by 0x", "1 child watch", "From the data files of zk1");

        assertThat(counters()).hasSize(5).isEqualTo(before);
        type("/check");
    }

    private List<String> counters() throws InterruptedException {
        Cluster cluster = workbook.session().attempt().cluster();
        return Stream.of("mntr", "srvr")
                .flatMap(word -> FourLetterWords.ask(word, NodeId.zk(1), cluster.client(NodeId.zk(1)), PATIENCE)
                        .lines())
                .filter(line -> line.matches(
                        "(Zxid:|zk_(global_sessions|watch_count|connection_request_count|znode_count))\\s.*"))
                .toList();
    }

    @Test
    void duringACheckThePageHasNoKafkaClientAndClicksAreRefused() throws Exception {
        solve("kafka/many-clients");
        openPage();
        awaitPage("There are no topics yet");
        assertThat(hasKafkaClient()).isTrue();

        CompletableFuture<InputResult> check = CompletableFuture.supplyAsync(() -> dialogue.submit("/check"));
        assertThat(Eventually.holds(PATIENCE, () -> screen.phases().contains("checking: two clients send 3 MB each")))
                .isTrue();
        assertThat(hasKafkaClient()).isFalse();
        assertThat(click("attempt=1&verb=kill&server=kafka1").get().body())
                .contains("/kill kafka1 was not run", "busy with /check");

        assertThat(check.get()).as(screen::text).isEqualTo(InputResult.DONE);
        assertThat(dialogue.remoteCommands().orElseThrow().take()).isEmpty();
        assertThat(Eventually.holds(PATIENCE, VerdictsWithOpenPageIT::hasKafkaClient))
                .isTrue();
        awaitPage("Solved");
    }

    private static boolean hasKafkaClient() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().endsWith("| quorumbook-web"));
    }

    private void solve(String exercise) {
        workbook.navigator().open(LessonId.of(exercise));
        // A line of a right answer may fail, such as a watch on a znode that does not exist.
        dialogue.submitAll(workbook.content().answer(LessonId.of(exercise)).orElseThrow());
    }
}
