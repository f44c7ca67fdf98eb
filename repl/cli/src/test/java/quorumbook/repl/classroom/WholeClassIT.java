package quorumbook.repl.classroom;

import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.classroom.Fixtures.eventuallyContains;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.cli.terminal.WorkbookWindow;
import quorumbook.repl.page.timeline.Browser;
import quorumbook.repl.testing.Checkout;

/** The whole path with nothing simulated: the teacher's process, two workbooks with their servers, a browser, and grade. */
@Tag("ci")
class WholeClassIT {
    private static final Map<String, ?> WINDOW =
            Map.of("width", 1280, "height", 720, "deviceScaleFactor", 1, "mobile", false);

    @TempDir
    Path folder;

    @Test
    void twoWorkbooksJoinOneFailsACheckAndTheOthersWorkIsGradedAndMarked() throws Exception {
        try (CliProcess teacher = new CliProcess(folder, "classroom", "--listen", "127.0.0.1", "--port", "0");
                Browser browser = Browser.need("teacher's page", folder);
                WorkbookWindow ana = WorkbookWindow.open(folder.resolve("ana"));
                WorkbookWindow ben = WorkbookWindow.open(folder.resolve("ben"))) {
            browser.open(teacher.page(), WINDOW);
            ana.see("first-steps>")
                    .enter("/join " + teacher.invitation() + " Ana Example", "joined the class as Ana Example");
            ben.see("first-steps>")
                    .enter("/join " + teacher.invitation() + " Ben Sample", "joined the class as Ben Sample");
            shows(browser, "#not-started", "Not started 2");

            attempt(ben, "wrong/ephemeral-leaves.jsh", "Not yet").enter("/ask why not?", "Your hand is raised.");
            shows(browser, "#failures", "1 × the same symptom as our example ephemeral-leaves");
            shows(browser, "#hands", "why not?");
            assertThat(folder.resolve("classroom/private/learners/2.json"))
                    .content()
                    .doesNotContain("zk create", "/shop-");

            attempt(ana, "answer.jsh", "Solved").enter("/submit --class", "Handed in: zookeeper/tree.");
            shows(browser, "#summary", "1 handed in");
            shows(browser, "#summary", "1 passed");

            browser.value(
                    "document.querySelector('#message').value = 'Well done'; document.querySelector('form button').click()");
            ana.see("Your teacher: Well done");
            ben.see("Your teacher: Well done").close();
            try (WorkbookWindow restarted = WorkbookWindow.open(folder.resolve("ben"))) {
                restarted.see("Connected to your class as Ben Sample");
            }
        }

        try (CliProcess grade = new CliProcess(folder, "grade", "classroom/submissions", "--trust", "--jobs", "1")) {
            assertThat(grade.exitCode()).as(grade.output()).isZero();
        }
        assertThat(Files.readAllLines(folder.resolve("grades/verdicts.csv")))
                .anyMatch(line -> line.startsWith("Ana-Example,zookeeper/tree,pass,"))
                .noneMatch(line -> line.startsWith("Ben"));

        markInTheBrowser();
        assertThat(folder.resolve("grades/csv/gradebook.csv")).content().containsPattern("Ana-Example,.*,7.50,10.00");
    }

    private void markInTheBrowser() throws Exception {
        try (CliProcess grade = new CliProcess(
                        folder, "grade", "classroom/submissions", "--trust", "--format", "csv", "--web");
                Browser browser = Browser.need("marking screen", folder.resolve("marking"))) {
            browser.open(grade.page().resolve("mark?exercise=zookeeper/tree&learner=Ana-Example"), WINDOW);
            browser.ask("Input.insertText", Map.of("text", "7.5"));
            browser.value("document.querySelector('#save').click()");
            eventuallyContains(() -> Files.readString(folder.resolve("grades/overrides.csv")), "7.5");
        }
    }

    private static WorkbookWindow attempt(WorkbookWindow learner, String answer, String verdict) throws Exception {
        learner.enter("/goto tree", "tree>");
        learner.enter("/open " + Checkout.HOME.resolve("answers/zookeeper/tree").resolve(answer), "Created /shop-");
        return learner.enter("/check", verdict);
    }

    private static void shows(Browser browser, String selector, String text) throws InterruptedException {
        eventuallyContains(
                () -> browser.value("document.querySelector('" + selector + "').textContent")
                        .asString(),
                text);
    }
}
