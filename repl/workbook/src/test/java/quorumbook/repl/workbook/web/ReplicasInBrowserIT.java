package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

/** Kafka on the page. It also takes the screenshot {@code docs/images/isr.png}. */
class ReplicasInBrowserIT extends PageInBrowser {
    @Test
    void aSingleBrokerShowsWholeRecordsAndNoTermOfReplication() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/introduction"));
        showPage();
        type("kafka-topics --create --topic orders");
        type("producer().send(new ProducerRecord<>(\"orders\", \"ana\", \"2 books for Ana\")).get();");

        awaitText("#topics", "ana: 2 books for Ana");
        assertThat(text("#stage")).doesNotContain("ISR", "insync", "in sync", "epoch", "watermark", "leader");
    }

    @Test
    void aPausedFollowerFallsBehindAndLeavesTheIsr() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/acks"));
        Admin admin = workbook.session().attempt().bench().admin();
        int victim = admin.describeMetadataQuorum().quorumInfo().get().leaderId() == 3 ? 2 : 3;
        int other = 5 - victim;
        Map<Integer, List<Integer>> replicas = Map.of(0, List.of(1, other, victim), 1, List.of(other, 1, victim));
        admin.createTopics(List.of(new NewTopic("invoices", replicas))).all().get();
        showPage();
        clickOn("nav [data-view=cluster]");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        workbook.session().attempt().cluster().bootstrapServers(),
                        "acks",
                        "1"),
                new StringSerializer(),
                new StringSerializer())) {
            send(producer, 0, 60);
            send(producer, 1, 35);
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("invoices", 0), new OffsetAndMetadata(45)))
                    .all()
                    .get();
            awaitText("#topics", "lag 15");
            await("topics.textContent.split('end 60 · HW 60').length === 4");
            await("topics.textContent.split('end 35 · HW 35').length === 4");

            clickOn("#kafka" + victim + " summary");
            clickOn("#kafka" + victim + " [data-verb=pause]");
            assertThat(runClick()).isEqualTo("/pause kafka" + victim);
            send(producer, 0, 40);
            send(producer, 1, 45);
        }
        awaitText("#events", "invoices-0: the ISR shrank");
        awaitText("#events", "invoices-1: the ISR shrank");
        awaitText("#topics", "end 100 · HW 100");
        awaitText("#topics", "lag 55");
        assertThat(text("#partition-invoices-0")).contains("1 spare", "55").doesNotContain("last seen");
        clickOn("#partition-invoices-0 summary");
        assertThat(text("#topics")).contains("not in ISR", "last seen: end 60");
        browser.value("document.activeElement.blur()");
        browser.ask("Input.dispatchMouseEvent", Map.of("type", "mouseMoved", "x", 0, "y", 0));
        await("!message.textContent");
        assertFitsAProjector("isr");

        type("/resume kafka" + victim);
        await("topics.textContent.split('end 100 · HW 100').length === 4");
        assertNoErrorsOrForeignRequests();
    }

    @Test
    void ninePartitionsFitASmallWindowAndAToolsErrorBeginsWithItsCause() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/maintenance"));
        workbook.session().attempt();
        showPage();
        awaitText("#partition-summary", "cannot spare a broker");
        type("/stop kafka2");
        awaitText("#partition-summary", "cannot accept writes");
        picture("maintenance", "light", 1366, 650);

        assertThat(browser.value("topics.querySelectorAll('tbody').length").asInt())
                .isEqualTo(9);
        await("[stage, topics.querySelector('.content')].every(each => each.scrollHeight === each.clientHeight)");

        clickOn("#kafka2 summary");
        clickOn("#kafka2 [data-verb=wipe]");
        assertThat(runClick()).isEqualTo("/wipe kafka2");

        dialogue.submit("kafka-reassign-partitions --execute --reassignment-json-file /dev/stdin <<END\n[{} {}]\nEND");
        awaitText("#transcript", "Stack trace");
        assertThat(text("#transcript")).containsOnlyOnce("was expecting comma").doesNotContain("at com.fasterxml");
        assertThat(screen.text()).contains("/logs tool").doesNotContain("at com.fasterxml");
        // The end of the input scrolls the transcript once more.
        await("!('busy' in heading.dataset)");
        clickOn(".folded summary");
        assertThat(text("#transcript")).contains("at com.fasterxml");
        type("/logs tool");
        assertThat(screen.text()).contains("at com.fasterxml");
        assertNoErrorsOrForeignRequests();
    }

    @Test
    void zooKeeperAndKafkaFitOnOnePageInThePlayground() throws Exception {
        type("/goto java-lambdas");
        showPage();
        awaitText("#stage", "no servers");
        type("/play both\nzk create -e /worker up\nkafka-topics --create --topic orders --partitions 2");

        awaitText("#tree", "worker");
        awaitText("#topics", "orders-1");
        assertFitsAProjector("playground");
        assertNoErrorsOrForeignRequests();
    }

    /** The values are so large that the logs are drawn as bars. */
    private static void send(KafkaProducer<String, String> producer, int partition, int count) throws Exception {
        List<Future<?>> sent = IntStream.range(0, count)
                .<Future<?>>mapToObj(
                        number -> producer.send(new ProducerRecord<>("invoices", partition, "key", "x".repeat(10_000))))
                .toList();
        for (Future<?> each : sent) {
            each.get();
        }
    }
}
