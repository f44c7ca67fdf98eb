package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.Folders;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

/** Reading another lesson, starting it, or restarting the workbook loses no work. */
@Tag("ci")
class UnfinishedAttemptIT extends AtThePrompt {
    private CapturingScreen terminal = screen;

    private String restart(String... answers) {
        workbook.close();
        terminal = new CapturingScreen(answers);
        workbook = new Workbook(
                app,
                CourseContent.in(HOME),
                terminal,
                Optional.of(Journal.at(folder.resolve("data/journal"))),
                new AtomicLong()::incrementAndGet,
                app::clusters);
        dialogue = new PromptConversation(workbook);
        return workbook.navigator().resume().plainText();
    }

    private String outputOf(String text) {
        int before = terminal.text().length();
        dialogue.submitAll(text);
        return terminal.text().substring(before);
    }

    @Test
    void theAttemptEndsOnlyWhenTheLearnerAgreesAndCanBeRestored() {
        restart("", "y");
        outputOf("/goto tree\nzk create -e $root/half built");
        String root = workbook.session().given().value("root");

        assertThat(outputOf("/back\n/goto acks\n/next\n/task\n/vars\n/goto node-kinds"))
                .contains("/goto tree returns", "acks-all")
                .doesNotContain("Working here");
        assertThat(outputOf("zk create /a\nzk create /b"))
                .containsOnlyOnce("Working here ends")
                .doesNotContain("Created");
        assertThat(outputOf("/goto tree")).contains("as you left it");
        assertThat(outputOf("zk get $root/half")).contains("built");
        outputOf("/check");
        assertThat(outputOf("/task")).contains("Your turn", root, "Your last check", "Not yet.");
        assertThat(outputOf("/task details")).contains("no further details");

        assertThat(outputOf("/goto node-kinds\n/cluster\n/goto tree"))
                .contains("Working here ends", "/restore runs your lines");
        assertThat(outputOf("zk ls /\n/restore --verbose")).contains("Created " + root + "/half");

        assertThat(restart()).contains("/restore runs your lines");
        assertThat(outputOf("/restore")).contains("Created " + root + "/half");
        outputOf("/retry");
        assertThat(restart()).doesNotContain("/restore");
        assertThat(folder.resolve("data/unfinished/zookeeper/tree.previous.jsh"))
                .content()
                .contains("$root/half");
    }

    @Test
    void aScriptIsNotAskedAndASolvedAttemptIsNotKept() {
        restart();
        String answer = workbook.content().answer(LessonId.of("zookeeper/tree")).orElseThrow();

        assertThat(outputOf("/goto node-kinds\nzk create /a\n/goto tree\n" + answer + "\n/check"))
                .contains("Working here ends", "Solved.");
        assertThat(outputOf("/goto first-steps\n/goto tree")).doesNotContain("still running", "/restore");
    }

    @Test
    void filesFromAnEditorAreFoundAgain() throws Exception {
        restart();
        workbook.navigator().open(LessonId.of("zookeeper/install"), System.nanoTime(), 0);
        Path own = Path.of(workbook.session().attempt().given().value("folder"));
        Files.writeString(Files.createDirectories(own.resolve("zk1")).resolve("zoo.cfg"), "tickTime=400");
        assertThat(outputOf("/goto first-steps")).contains("still running");

        restart();
        outputOf("/goto install\n/restore");
        Attempt again = workbook.session().attempt();
        try {
            assertThat(workbook.lesson().submission()).contains("tickTime=400");
        } finally {
            Folders.delete(own.resolveSibling(own.getFileName() + "-before"));
            again.clear();
        }
    }
}
