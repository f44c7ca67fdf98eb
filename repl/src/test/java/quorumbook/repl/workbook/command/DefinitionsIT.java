package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Screen;
import quorumbook.repl.workbook.Book;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Languages;

/** Which Java belongs to a lesson: for {@code /edit}, for a submission, and after a restart. */
@Tag("smoke")
class DefinitionsIT extends AtADesk {
    private static final LessonId TREE = LessonId.of("zookeeper/tree");
    private static final LessonId COUNTER = LessonId.of("zookeeper/compare-and-set");

    private final List<String> offeredToEdit = new ArrayList<>();
    private String addedInEditor = "";

    private void restart() {
        desk.close();
        Screen editing = (Screen) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Screen.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("edit")) {
                        return method.invoke(screen, arguments);
                    }
                    offeredToEdit.add((String) arguments[1]);
                    return Optional.of(arguments[1] + addedInEditor);
                });
        Optional<Journal> journal = Optional.of(Journal.at(folder.resolve("data/journal")));
        desk = new Desk(Book.in(HOME), editing, journal, () -> 1, program::clusters, Languages.of(program, editing));
        dialogue = new Dialogue(desk);
    }

    @Test
    void editAndSubmitHaveThisLessonsDefinitionsAndRunNoStatementAgain() throws InterruptedException {
        restart();
        desk.open(TREE);
        dialogue.submitAll("int unused() { return 1; }\nint used() { return 2; }");
        desk.open(COUNTER);
        dialogue.submitAll("int own() { return used(); }\nint broken = \"text\";\nSystem.out.println(\"typed\");");

        addedInEditor = "System.out.println(\"ed\" + \"ited\");\n";
        dialogue.submit("/edit");
        addedInEditor = "";
        dialogue.submit("/edit");

        assertThat(offeredToEdit).containsExactly("int own() { return used(); }\n", "int own() { return used(); }\n");
        assertThat(screen.text()).containsOnlyOnce("edited");
        assertThat(Submission.text(desk)).contains("int used()", "int own()").doesNotContain("unused", "broken");
    }

    @Test
    void definitionsAreBackAfterARestart() {
        restart();
        desk.open(COUNTER);
        dialogue.submitAll("int twice(int n) { return 2 * n; }\nrecord Box(int size) {}\nBox box = new Box(21)");

        restart();
        assertThat(desk.resume().plainText()).contains("Java definitions are kept");
        dialogue.submit("twice(box.size())");

        assertThat(screen.text()).contains("==> 42");
    }
}
