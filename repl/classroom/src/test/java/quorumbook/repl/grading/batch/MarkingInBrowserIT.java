package quorumbook.repl.grading.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.report.MarkingScreen;
import quorumbook.repl.page.timeline.Browser;
import quorumbook.repl.workbook.web.PageActions;

/** The scripts and the layout of {@code grade --web}. */
@Tag("ci")
class MarkingInBrowserIT implements PageActions {
    private static final String TREE = "zookeeper/tree";
    private static final int SHIFT = 8;

    private ServedClass served;
    private Browser browser;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        browser = Browser.need("marking screen", folder);
        served = new ServedClass(folder, TREE);
        for (String learner : List.of("ana", "ben", "cy", "dee", "eve")) {
            AtomicFiles.write(served.submissions.resolve(learner + "/tree.jsh"), "// 1\ncreate /" + learner);
        }
        served.serve();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (served != null) {
            served.close();
            browser.close();
        }
    }

    @Override
    public Browser browser() {
        return browser;
    }

    @Test
    void aDraftStaysWithItsLearnerAndACommentKeepsItsLinesAndSetsNoPoints() throws Exception {
        open(MarkingScreen.link("ana", TREE));
        clickOn("textarea");
        insert("Dear Ana,");
        browser.ask(
                "Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", "Enter", "text", "\r", "modifiers", SHIFT));
        insert("well tried");

        open(MarkingScreen.link("ben", TREE));
        assertThat(browser.value(element("textarea") + ".value").asString()).isEmpty();
        assertThat(text("#drafts")).contains("ana");
        await(element("#save-group") + ".disabled");
        open(MarkingScreen.link("ana", TREE));
        browser.navigateBy(() -> press("Enter"));

        assertThat(served.out.resolve("overrides.csv"))
                .content()
                .endsWith("\nana,zookeeper/tree,,\"Dear Ana,\nwell tried\"\n");
    }

    @Test
    void oneAnswerSaysOutOfHowMuchAllMarksWere() throws Exception {
        open(MarkingScreen.link("ana", TREE));
        insert("9");
        browser.navigateBy(() -> clickOn("#save-group"));
        AtomicFiles.write(served.rubric, "points: 20");

        open("");
        assertThat(text(".look")).contains("ana", "from 10 to 20");
        clickOn(".look summary");
        browser.navigateBy(() -> clickOn(".look details button[value='10']"));

        awaitText(".matrix tbody .points", "18");
        assertThat(text("main")).contains("Your answers").doesNotContain("Submissions to read", "Questions (");
        assertThat(browser.heard("Runtime.exceptionThrown")).isEmpty();
    }

    @Test
    void textThatIsNotSavedIsLabelledAndCanBeDiscarded() throws Exception {
        open(MarkingScreen.link("ana", TREE));
        insert("9");
        open(MarkingScreen.link("ana", TREE));
        await("!" + element("#unsaved") + ".hidden");

        browser.navigateBy(() -> clickOn("#discard"));

        await(element("#unsaved") + ".hidden");
        assertThat(browser.value(element("[name=points]") + ".value").asString())
                .isEmpty();
    }

    @Test
    void aMarkThatIsOpenedAgainSelectsOnlyItsLearner() throws Exception {
        served.post("marks", served.form(TREE, "7", "About Ana", "ana"));

        open(MarkingScreen.link("ana", TREE));

        assertThat(browser.value("[...document.querySelectorAll('.members :checked')].map(box => box.value).join()")
                        .asString())
                .isEqualTo("ana");
    }

    private void open(String path) throws InterruptedException {
        browser.open(served.address(path), window(1366, 650));
    }
}
