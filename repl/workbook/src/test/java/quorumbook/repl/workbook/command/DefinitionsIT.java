package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Screen;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;

/** Which Java belongs to a lesson: for {@code /edit}, for a submission, and after a restart. */
@Tag("ci")
class DefinitionsIT extends AtThePrompt {
    private static final LessonId TREE = LessonId.of("zookeeper/tree");
    private static final LessonId KINDS = LessonId.of("zookeeper/node-kinds");

    private final List<String> offeredToEdit = new ArrayList<>();
    private String addedInEditor = "";

    private void restart() {
        workbook.close();
        Screen editing = (Screen) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Screen.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("edit")) {
                        return method.invoke(screen, arguments);
                    }
                    Path file = (Path) arguments[0];
                    offeredToEdit.add(Files.readString(file));
                    Files.writeString(file, addedInEditor, StandardOpenOption.APPEND);
                    return Screen.EditResult.SAVED;
                });
        Optional<Journal> journal = Optional.of(Journal.at(folder.resolve("data/journal")));
        workbook = new Workbook(app, CourseContent.in(HOME), editing, journal, () -> 1, app::clusters);
        dialogue = new PromptConversation(workbook);
    }

    @Test
    void editAndSubmitHaveThisLessonsDefinitionsAndRunNoStatementAgain() throws InterruptedException {
        restart();
        workbook.navigator().open(TREE);
        dialogue.submitAll("int unused() { return 1; }\nint used() { return 2; }");
        workbook.navigator().open(KINDS);
        dialogue.submitAll("int own() { return used(); }\nint broken = \"text\";\nSystem.out.println(\"typed\");");

        addedInEditor = "System.out.println(\"ed\" + \"ited\");\n";
        dialogue.submit("/edit");
        addedInEditor = "";
        dialogue.submit("/edit");

        assertThat(offeredToEdit).containsExactly("int own() { return used(); }\n", "int own() { return used(); }\n");
        assertThat(screen.text()).containsOnlyOnce("edited");
        assertThat(workbook.lesson().submission())
                .contains("int used()", "int own()")
                .doesNotContain("unused", "broken");
    }

    @Test
    void definitionsAreBackAfterARestart() {
        restart();
        workbook.navigator().open(KINDS);
        dialogue.submitAll("int twice(int n) { return 2 * n; }\nrecord Box(int size) {}\nBox box = new Box(21)");

        restart();
        assertThat(workbook.navigator().resume().plainText()).contains("Java definitions are kept");
        dialogue.submit("twice(box.size())");

        assertThat(screen.text()).contains("==> 42");
    }

    @Test
    void aCommandThatFailedStaysInTheScratchFile() {
        restart();
        workbook.navigator().open(KINDS);
        addedInEditor = "zk create /a\nzk craete /b\n";

        dialogue.submit("/edit");

        Path file = workbook.programs().scratchFile(workbook.location());
        assertThat(file).hasContent("zk craete /b");
        assertThat(file.resolveSibling("node-kinds.1.jsh")).hasContent(addedInEditor);
        assertThat(screen.text()).contains("node-kinds.1.jsh");
    }
}
