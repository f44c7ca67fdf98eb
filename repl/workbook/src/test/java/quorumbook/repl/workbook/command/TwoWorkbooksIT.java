package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.file.Places;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

/** Two workbooks on one data folder. */
class TwoWorkbooksIT {
    @TempDir
    Path folder;

    private final AtomicLong seeds = new AtomicLong();
    private final List<Terminal> open = new ArrayList<>();

    private final class Terminal {
        final CapturingScreen screen = new CapturingScreen("y", "y");
        final AppContext app = AppContext.begin(
                new Places(AtThePrompt.HOME, folder, folder.resolve("state" + seeds.incrementAndGet())),
                RuntimeChoice.PROCESSES);
        final Workbook workbook = new Workbook(
                app,
                CourseContent.in(AtThePrompt.HOME),
                screen,
                Optional.of(Journal.at(folder.resolve("journal"))),
                seeds::incrementAndGet,
                app::clusters);
        final PromptConversation prompt = new PromptConversation(workbook);

        Terminal() {
            open.add(this);
            workbook.navigator().resume();
        }

        String type(String text) {
            int before = screen.text().length();
            prompt.submitAll(text);
            return screen.text().substring(before);
        }
    }

    @AfterEach
    void closeAll() {
        for (Terminal each : open) {
            each.workbook.close();
            each.app.close();
        }
        open.clear();
    }

    @Test
    void theDefinitionsOfBothAreKept() throws IOException {
        Terminal a = new Terminal();
        Terminal b = new Terminal();
        b.type("/goto node-kinds\n1 + 1");
        Path file = Files.writeString(folder.resolve("mine.jsh"), "int fromA() { return 1; }\n");
        a.type("/goto node-kinds\n/open " + file + "\nint dropped = 0;\nint both() { return 1; }");
        b.type("int fromB() { return 2; }");
        assertThat(b.type("int both() { return 2; }")).contains("another workbook", "node-kinds.1.jsh");
        a.type("int laterA() { return 3; }\n/drop dropped");
        closeAll();

        assertThat(new Terminal().type("1 + 1\n/list"))
                .contains("fromA", "fromB", "laterA", "both() { return 2; }")
                .doesNotContain("dropped", "both() { return 1; }");
        Path definitions = folder.resolve("definitions/zookeeper");
        assertThat(definitions.resolve("node-kinds.1.jsh")).content().contains("both() { return 1; }");
    }

    @Test
    void aVariableIsStoredAfterTheMethodThatItCalls() {
        Terminal a = new Terminal();
        Terminal b = new Terminal();
        b.type("/goto node-kinds\n1 + 1");
        a.type("/goto node-kinds\nint size() { return 1; }\nint n = size();");
        b.type("int fromB() { return 2; }");
        a.type("int size() { return 41; }");
        closeAll();

        assertThat(new Terminal().type("n + 1")).contains("42");
    }

    @Test
    void aFailedWriteLosesTheDefinitionsOfNeither() throws IOException {
        Terminal a = new Terminal();
        Terminal b = new Terminal();
        a.type("/goto node-kinds\n1 + 1");
        b.type("/goto node-kinds\nint fromB() { return 2; }");
        a.type("int first() { return 1; }");
        Path lock = folder.resolve("definitions/.lock");
        Files.delete(lock);
        Files.createDirectory(lock);
        assertThat(a.type("int failed() { return 1; }")).contains("cannot be stored");
        Files.delete(lock);
        a.type("int later() { return 1; }");

        assertThat(folder.resolve("definitions/zookeeper/node-kinds.jsh"))
                .content()
                .contains("fromB", "first", "failed", "later");
    }

    @Test
    void aSolutionIsCopiedOnlyIfItsWorkbookWasOpenAtTheSameTime() throws IOException {
        LessonId tree = LessonId.of("zookeeper/tree");
        Path track = folder.resolve("solutions/zookeeper");
        new Terminal().workbook.solutions().save(tree, "one");
        closeAll();
        new Terminal().workbook.solutions().save(tree, "two");
        assertThat(track.toFile().list()).containsExactly("tree.jsh");

        new Terminal().workbook.solutions().save(tree, "three");
        assertThat(track.resolve("tree.1.jsh")).hasContent("two");
    }

    @Test
    void anAttemptIsRestoredWithItsOwnValuesAndAPassCountsInBoth() {
        Terminal a = new Terminal();
        Terminal b = new Terminal();
        a.type("/goto tree");
        b.type("/goto tree");
        String root = a.workbook.session().given().value("root");
        a.type("zk create " + root + "/half");

        Terminal later = new Terminal();
        assertThat(later.type("/restore --verbose")).contains("Created " + root + "/half");

        b.type("/open " + AtThePrompt.HOME.resolve("answers/zookeeper/tree/answer.jsh") + "\n/check");
        assertThat(a.type("/progress")).contains("1 of ");
        assertThat(a.type("/compare tree")).contains("Your solution", "zk deleteall");
        assertThat(a.workbook.progressSummary().lesson("zookeeper/tree"))
                .isEqualTo(b.workbook.progressSummary().lesson("zookeeper/tree"));
    }
}
