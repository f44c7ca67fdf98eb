package quorumbook.repl.workbook.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.RunningSystem;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.Screen;
import quorumbook.repl.workbook.Journal;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.Starter;

/** A learner works through the project that docs/authoring/projects-and-drills.md shows. Its Java is read from that page. */
@Tag("ci")
class ProjectIT extends AtThePrompt {
    private static final LessonId FIRST = LessonId.of("shop/sign-write");
    private static final LessonId SECOND = LessonId.of("shop/sign-retry");
    private static final String BROKEN = "int unfinished() { return \"text\"; }\n";
    private static final String OWN = """
            void show(String shop, String mine) throws Exception {
                zk.setData(shop, mine.getBytes(), -1);
                System.out.println("wrote " + mine);
                report("sign", mine);
            }""";

    @BeforeEach
    void writeTheCourse() throws IOException {
        Path course = folder.resolve("course");
        Matcher java = Pattern.compile("(?s)```java\n(package shop\\.sign;.*?class (\\w+).*?)```")
                .matcher(Files.readString(HOME.resolve("docs/authoring/projects-and-drills.md")));
        while (java.find()) {
            AtomicFiles.write(course.resolve("shop/sign/" + java.group(2) + ".java"), java.group(1));
        }
        AtomicFiles.write(
                course.resolve("syllabus.yaml"),
                "tracks: [{name: shop, title: Shop, lessons: [sign-write, sign-retry]}]");
        AtomicFiles.write(course.resolve(FIRST + ".md"), "---\ntitle: Write\n---\nWrite `show`.\n");
        AtomicFiles.write(course.resolve(SECOND + ".md"), "---\ntitle: Retry\n---\nExtend `show`.\n");
        AtomicFiles.write(course.resolve("answers/" + FIRST + "/answer.jsh"), OWN.replace("mine", "model"));
        restart();
        workbook.navigator().open(FIRST);
    }

    private void restart() {
        workbook.close();
        Screen editing = (Screen) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Screen.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("edit")) {
                        return method.invoke(screen, arguments);
                    }
                    Files.writeString((Path) arguments[0], BROKEN, StandardOpenOption.APPEND);
                    return Screen.EditResult.SAVED;
                });
        CourseContent content = CourseContent.of(app.places(), Optional.of(folder.resolve("course")));
        Optional<Journal> journal = Optional.of(Journal.at(folder.resolve("data/journal")));
        workbook = new Workbook(app, content, editing, journal, () -> 1, app::clusters);
        dialogue = new PromptConversation(workbook);
    }

    @Test
    void aStageContinuesTheLearnersCodeOrTheModelAnswerAndLosesNeither() throws InterruptedException {
        dialogue.submitAll(OWN);
        restart();

        assertThat(workbook.navigator().open(SECOND).plainText()).contains("begins with your code from sign-write");
        dialogue.submit("/check");
        assertThat(screen.text()).contains("ConnectionLoss");
        assertThat(workbook.lesson().submission()).contains(OWN);

        dialogue.submitAll("int attempts() { return 3; }\n/edit\n/answer previous");
        assertThat(code()).isEqualTo(OWN.replace("mine", "model"));
        assertThat(folder.resolve("data/programs/shop/sign-retry.1.jsh"))
                .content()
                .contains(OWN, "attempts()", BROKEN);
        assertThat(workbook.progressSummary().hasOpenedAnswer(FIRST.toString())).isTrue();

        dialogue.submit("/answer mine");
        assertThat(code()).isEqualTo(OWN);
    }

    private String code() {
        return Starter.withoutTask(workbook.openProgram().orElseThrow().saved().text())
                .strip();
    }

    @Test
    void copiesRunByHandUntilTheCheckAndAreNotHandedIn() throws InterruptedException {
        dialogue.submitAll("/system start a\n" + OWN + "\n" + """
                /system start a
                /system start a
                /system start zk1
                /system show a
                /system paint a
                /system show a closed
                /cluster
                /logs a
                /system pause a
                /system show a open
                /system resume a
                /system kill a
                /system show a open
                /system start a
                /check
                """);

        assertThat(screen.text())
                .containsSubsequence(
                        "cannot be called",
                        "a: running",
                        "a is already running",
                        "cannot be named zk1",
                        "Type /system show INSTANCE TEXT",
                        "no sub-command paint",
                        "show on a: returned",
                        "sign closed",
                        "wrote closed",
                        "a is paused",
                        "a: running",
                        "a: killed",
                        "a is not running",
                        "a: running",
                        "Solved");
        assertThat(RunningSystem.status(workbook.session().attempt().bench())).isEmpty();
        assertThat(workbook.lesson().submission()).doesNotContain("/system");
    }
}
