package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.StandardPort;
import quorumbook.labs.fault.ClientNetwork;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.AttemptConnections;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

/** A visit to the playground in the middle of an exercise. It passes whether or not ports 2181 and 9092 are free. */
class PlaygroundIT extends AtThePrompt {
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

    @Test
    void playingChangesNeitherTheAttemptNorTheStoredProgress() throws Exception {
        Path data = folder.resolve("data");
        workbook.close();
        workbook = new Workbook(
                app,
                CourseContent.in(HOME),
                screen,
                Optional.of(Journal.at(data.resolve("journal"))),
                () -> 1,
                app::clusters);
        workbook.navigator().open(LessonId.of("zookeeper/tree"));
        try (PromptConversation prompt = new PromptConversation(workbook)) {
            dialogue = prompt;
            outputOf("zk create /lesson kept\nint mine = 41");
            Map<Path, String> stored = contents(data);
            String submission = workbook.lesson().submission();

            assertThat(outputOf("/play kafka --brokers 9", InputResult.FAILED)).contains("1 to 5");
            assertThat(workbook.playground().isPresent()).isFalse();
            String welcome = outputOf("/play");
            useBothClusters(
                    AttemptConnections.outside(workbook.session().attempt()).orElseThrow(), welcome);
            breakAndReset();
            Cluster last = workbook.session().attempt().cluster();
            outputOf("/back");

            assertThat(last.conditions().values()).containsOnly(Condition.STOPPED);
            assertThat(stored).isEqualTo(contents(data));
            // The lock files are empty.
            assertThat(stored.values()).filteredOn(text -> !text.isEmpty()).hasSize(3);
            assertThat(workbook.lesson().submission()).isEqualTo(submission);
            assertThat(dialogue.prompt()).isEqualTo("tree> ");
            assertThat(outputOf("zk get /lesson\nmine + 1")).contains("kept", "42");
        }
    }

    private void useBothClusters(ClientNetwork network, String welcome) {
        assertThat(dialogue.prompt()).isEqualTo("play> ");
        assertThat(welcome).contains(network.connectString(), network.bootstrapServers());
        for (StandardPort port : StandardPort.ALL) {
            assertThat(welcome.contains("Port " + port.number() + " is in use"))
                    .isEqualTo(network.addresses().get(port.node()).port() != port.number());
        }
        outputOf(welcome.substring(welcome.indexOf("var client"), welcome.indexOf("/play NAME")));
        outputOf("producer.send(new ProducerRecord<>(\"from-the-ide\", \"hello\")).get()\nint mine = 0");
        assertThat(outputOf("client.getChildren(\"/\", false)")).contains("[zookeeper]");
        assertThat(outputOf("kafka-topics --list")).contains("from-the-ide");
        for (String command : new String[] {"/check", "/hint", "/answer", "/predict a b", "/skip", "/submit"}) {
            assertThat(outputOf(command, InputResult.FAILED)).contains("has no exercise", "/back");
        }
    }

    private void breakAndReset() {
        outputOf("zk create /played");
        assertThat(outputOf("/kill zk1 zk2\n/await")).contains("1 of 3 servers are not a majority");
        outputOf("zkServer.sh start zk1\n/start zk2\n/await\n/isolate zk3\n/rejoin zk3\n/pause zk2\n/resume zk2");
        assertThat(outputOf("/cluster\n/timeline")).contains("kafka1", "killed");
        assertThat(outputOf("/stop zk1\n/reset\nzk ls /")).contains("[zookeeper]");
    }

    private static Map<Path, String> contents(Path folder) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }
}
