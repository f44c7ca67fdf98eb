package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** A failed search on a real server, as the live page shows it. */
class FailingCaseInBrowserIT extends PageInBrowser {
    @Test
    void aWrongPredictionLooksWrongUntilItIsChanged() throws Exception {
        LessonId lesson = LessonId.of("zookeeper/first-watch");
        workbook.navigator().open(lesson);
        dialogue.submitAll(workbook.content().answer(lesson).orElseThrow() + "\n/predict two-sets 2\n/check");
        while (!workbook.lesson().reading().isAtTask()) {
            type("/next");
        }
        showPage();

        awaitText(".prediction[data-wrong]", "Question 1");
        assertThat(text("#result")).contains("Your answer to Question 1 is wrong");
        assertThat(text("main")).doesNotContain("two-sets", "/predict");
        await(element("#result:not([data-older])"));
        type("/predict two-sets 1");
        await("!" + element(".prediction[data-wrong]"));
        await(element("#result[data-older]"));
        assertThat(text(".outcome")).isEqualTo("Earlier check: Not yet");
    }

    @Test
    void aPageThatIsOpenedAfterTheFailureBeginsWithIt() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/compare-and-set"));
        dialogue.submitAll("void increment(String path) throws Exception { zk.exists(path, false); }\n/check");

        showPage();

        await("document.body.dataset.view === 'case' && document.querySelector('.failure')");
    }

    @Test
    void besideTheEvidenceOfAnotherCheckTheCaseHasItsOwnHeadline() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/sessions"));
        dialogue.submitAll(
                workbook.content().starter(LessonId.of("zookeeper/sessions")).orElseThrow() + "\n/check");
        showPage();

        awaitText("#result details[open]", "You have not answered");
        await(element(".failure .verdict") + "?.offsetParent");
        assertThat(text(".failure .verdict h2")).contains("keepRegistered");

        clickOn("#result [data-has-case] summary");
        await("!" + element(".failure .verdict") + ".offsetParent");
    }

    @Test
    void theFailingCaseHasItsOwnViewWithTheOpenedFileAndItsState() throws Exception {
        var file = Files.writeString(folder.resolve("lock.jsh"), """
                // It never looks at the queue.
                void work(String lock) throws Exception {
                    zk.create(lock + "/n-", "<b>".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                    report("acquired");
                }
                """);
        workbook.navigator().open(LessonId.of("zookeeper/lock"));
        type("/open " + file);
        showPage();

        dialogue.submit("/check");

        await(element(".failure"));
        clickOn("#case [data-view='failure']");
        clickOn(".controls button");
        assertThat(text(".step[aria-current] .request")).contains("create");
        assertThat(text(".source h4")).isEqualTo("lock.jsh");
        assertThat(text(".source [aria-current]")).contains("zk.create(");
        assertThat(text(".data .changed")).contains("n-", "<b>", "owner instance 1");
        press("ArrowRight");
        assertThat(text("output")).startsWith("Step 2 of");
        await("document.body.dataset.mode === 'live'");
        assertFitsAProjector("failing-case");
        assertThat(get(address.resolve("failure.html")).body()).contains("<!DOCTYPE html>", "never looks at the queue");

        clickOn("nav [data-view='cluster']");
        awaitText("#result", "Step through the failing case");
        assertFitsAProjector("failing-case-cluster");
        workbook.screen().showEvent(Page.of(Span.plain("a later message")));
        await("transcript.innerText.includes('a later message')");
        type("/reset");
        await("document.querySelector('nav [data-view=case]').hidden && !document.querySelector('.failure')");
        assertNoErrorsOrForeignRequests();
    }
}
