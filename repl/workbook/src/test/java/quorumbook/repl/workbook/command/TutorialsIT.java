package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.attempt.command.InputDispatcher;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.InputRunner;

/** What learners bring from public tutorials. */
@Timeout(300)
class TutorialsIT extends AtThePrompt {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private String outputOf(String text, InputResult expected) {
        int before = screen.text().length();
        InputResult turn = dialogue.submitAll(text);
        String output = screen.text().substring(before);
        assertThat(turn).as(output).isEqualTo(expected);
        return output;
    }

    private String outputOf(String text) {
        return outputOf(text, InputResult.DONE);
    }

    private void awaitOutput(String text) throws InterruptedException {
        Eventually.holds(PATIENCE, () -> screen.text().contains(text));
        assertThat(screen.text()).contains(text);
    }

    private void stopAfter(String output, InputRunner runner, String java) throws InterruptedException {
        CompletableFuture<Void> running =
                CompletableFuture.runAsync(() -> runner.inputs(java).forEach(runner::submit));
        awaitOutput(output);
        runner.interrupt();
        running.join();
    }

    @Test
    void zooKeeperTutorialsWork() throws Exception {
        outputOf("/play zookeeper --servers 1");
        InputDispatcher submission = InputDispatcher.forSubmission(workbook.session());

        assertThat(outputOf("Basket basket;\nString place = \"/zookeeper\";\nzk ls $place\n/vars"))
                .contains("[config, quota]");
        assertThat(outputOf("addauth digest keeper:sesame\nwhoami")).contains("digest: keeper");
        assertThat(outputOf("int version = 7;\nversion")).doesNotContain("zk version");
        assertThat(outputOf("/drop version basket\nversion")).contains("ZooKeeper CLI version");
        assertThat(outputOf("/drop zk\n/imports", InputResult.FAILED)).contains("nothing named zk", "/list");
        assertThat(outputOf("import org.apache.curator.test.TestingServer;", InputResult.FAILED))
                .contains("framework and recipes", "connectString()");
        assertThat(outputOf("create /d\nsetquota -N 2 /d\ncreate /d/a\ncreate /d/b", InputResult.FAILED))
                .contains("Quota has exceeded : /d/b")
                .doesNotContain("do not enforce");
        assertThat(submission.submit("zk envi")).isEqualTo(InputResult.FAILED);
        assertThat(screen.text()).doesNotContain("java.home");
        assertThat(outputOf("echo envi | nc 127.0.0.1 2181\nzk srst")).contains("java.home", "stats reset");
        stopEndsSessionsExceptInEarlierSubmissions(submission);
        assertThat(outputOf("/kill zk1\n/reset")).contains("Restart any program");
        assertThat(outputOf("/reset")).doesNotContain("Restart any program");
    }

    private void stopEndsSessionsExceptInEarlierSubmissions(InputRunner submission) throws InterruptedException {
        outputOf("""
        zk.create("/zookeeper-client", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        Thread worker;
        void hold(String path) throws Exception {
            var client = new ZooKeeper(connectString(), 30_000, event -> {}) {};
            client.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            worker = new Thread(() -> {
                System.out.println("holding " + path);
                for (;;) try { new CountDownLatch(1).await(); } catch (InterruptedException ignored) {}
            });
            worker.start();
            worker.join();
        }
        """);
        stopAfter("holding /earlier", submission, "hold(\"/earlier\"); // stopped after 9 s");
        stopAfter("holding /saved", submission, "hold(\"/saved\"); // Ctrl-C // stopped after 9 s");
        stopAfter("holding /typed", dialogue, "hold(\"/typed\");");
        assertThat(outputOf("worker.join();\nzk ls /")).contains("[d, earlier, zookeeper, zookeeper-client]");
    }

    @Test
    void kafkaTutorialsWork() throws Exception {
        outputOf("/play kafka --brokers 1");
        assertThat(outputOf("docker exec -it broker kafka-topics.sh –create --topic parcels"))
                .contains("Created topic parcels.");
        stoppedConsumersLeaveTheirGroup();
        removedMethodsHaveSuccessors();
        consumersRunInTheBackground();
    }

    private void stoppedConsumersLeaveTheirGroup() throws InterruptedException {
        for (String number : List.of("1", "2")) {
            outputOf("echo " + number + " | kafka-console-producer --topic parcels");
            stopAfter("got " + number, dialogue, """
        package depot;
        public class EndlessReader {
            public static void main(String[] args) {
                Map<String, Object> settings =
                        Map.of("bootstrap.servers", bootstrapServers(), "group.id", "a", "auto.offset.reset", "earliest");
                var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
                reader.subscribe(List.of("parcels"));
                for (;;) reader.poll(Duration.ofMillis(300)).forEach(each -> System.out.println("got " + each.value()));
            }
        }
        """);
        }
        stopAfter("polling", dialogue, """
        try (var reader = consumer("b")) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> { System.out.println("hook ran"); reader.wakeup(); }));
            reader.subscribe(List.of("parcels"));
            for (;;) reader.poll(Duration.ofMillis(300)).forEach(each -> System.out.println("polling"));
        } catch (org.apache.kafka.common.errors.WakeupException expected) {
            System.out.println("left politely");
        }
        """);
        assertThat(screen.text()).containsSubsequence("hook ran", "left politely");
    }

    private void removedMethodsHaveSuccessors() {
        assertThat(outputOf("""
        consumer("c").poll(250);
        consumer("c").committed(new TopicPartition("a", 0));
        producer().close(1, TimeUnit.SECONDS);
        producer().sendOffsetsToTransaction(Map.of(), "c");
        admin.alterConfigs(Map.of());
        admin.describeTopics(List.of()).all();
        var deleted = admin.deleteTopics(List.of());
        deleted.values();
        """, InputResult.FAILED))
                .contains(
                        "Use poll(Duration.ofMillis(250))",
                        "Use committed(",
                        "Use close(",
                        "groupMetadata()",
                        "Use incrementalAlterConfigs",
                        "Use allTopicNames",
                        "Use topicNameValues");
    }

    private void consumersRunInTheBackground() throws InterruptedException {
        String job = "kafka-console-consumer --topic parcels --from-beginning &";
        assertThat(InputDispatcher.forSubmission(workbook.session()).submit(job))
                .isEqualTo(InputResult.FAILED);
        assertThat(outputOf("kafka-topics --list &\n/jobs stop 1", InputResult.FAILED))
                .contains("Only a consumer", "not running");
        outputOf(job + "\nseq 5 | kafka-console-producer --topic parcels");
        awaitOutput("[1] 5");
        assertThat(outputOf("jobs\nkill %1")).contains("[1] kafka-console-consumer", "Job 1 has ended.");
        assertThat(outputOf(job + "\n/reset\n/jobs")).contains("Job 2 has ended.", "No job is running.");
    }
}
