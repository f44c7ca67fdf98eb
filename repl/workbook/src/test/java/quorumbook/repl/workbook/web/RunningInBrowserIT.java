package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;

/** The button Run and the jobs, in the window of a small laptop. */
class RunningInBrowserIT extends PageInBrowser {
    private static final LessonId COUNTER = LessonId.of("zookeeper/compare-and-set");

    @Test
    void runShowsItsOutputBesideTheEditorAndAboveTheZnodes() throws Exception {
        showTask();
        String places = placesOfPanels();
        write(workbook.content().answer(COUNTER).orElseThrow());

        clickOn("#check [data-line='/try']");
        assertThat(runClick()).isEqualTo("/try");

        awaitText("#run", "This run is not judged");
        awaitText("#tree", "1042");
        await("run.offsetParent && tree.offsetParent && editor.offsetParent && !('busy' in heading.dataset)");
        assertThat(placesOfPanels()).isEqualTo(places);
        assertThat(text(".outcome")).isEmpty();

        await("[...jobs.children].filter(job => job.innerText.includes('has returned')).length === 2");
        assertThat(text("#run")).doesNotContain("before your last edit");
        picture("run", "light", 1366, 657);
        write("void increment(String path) {}");
        await("run.innerText.includes('before your last edit') && jobs.hidden");
        await("getComputedStyle(" + element("#run-output") + ").filter !== 'none'");
        picture("older-run", "light", 1366, 657);
        write(workbook.content().answer(COUNTER).orElseThrow());
        await("!run.innerText.includes('before your last edit')");

        clickOn("#run [data-view='code']");
        clickOn(".to-try [data-line='/try 1']");
        assertThat(runClick()).isEqualTo("/try 1");
        await("transcript.innerText.includes('Step 1 of')");
        assertNoErrorsOrForeignRequests();
    }

    @Test
    void jobsThatPrintLeaveAnAnswerInViewAndCanBeStopped() throws Exception {
        showTask();
        String places = placesOfPanels();
        type("zk create /answer forty-two");
        String flood = "{ for (int n = 0; ; n++) { System.out.println(\"line \" + n); Thread.sleep(5); } } &";
        type(flood);
        type(flood);
        awaitText("#jobs", "[2]");
        awaitText(".job-lines", "line");

        type("zk get /answer");

        String entry = "progress.previousElementSibling";
        await(entry + ".textContent.includes('forty-two') && " + entry + ".querySelector('.job-lines .line + .line')");
        await(entry + ".offsetTop >= transcript.scrollTop - 1");
        assertThat(placesOfPanels()).isEqualTo(places);
        String lines = "transcript.clientHeight / parseFloat(getComputedStyle(" + element("#transcript .line")
                + ").lineHeight)";
        assertThat(browser.value(lines).asDouble()).isGreaterThanOrEqualTo(6);

        clickOn("#job-1 button");
        assertThat(runClick()).isEqualTo("/jobs stop 1");
        await("jobs.childElementCount === 1 && !('busy' in heading.dataset)");
        clickOn("#input .cm-content");
        press("c", CTRL);
        assertThat(runClick()).isEqualTo("/jobs stop 2");
        await("jobs.hidden");
    }

    @Test
    void aJobCanBeStoppedWhileThePromptIsBusy() throws Exception {
        showTask();
        type("new CountDownLatch(1).await() &");
        Thread prompt = new Thread(() -> dialogue.submit("new CountDownLatch(1).await()"));
        prompt.start();
        try {
            await("'busy' in heading.dataset && !jobs.hidden");

            clickOn("#job-1 button");

            await("jobs.hidden && 'busy' in heading.dataset");
        } finally {
            Eventually.holds(PATIENCE, () -> {
                dialogue.interrupt();
                return !prompt.isAlive();
            });
        }
    }

    @Test
    void thePanelsKeepTheirPlacesFromLessonToLesson() throws Exception {
        showTask();
        String places = placesOfPanels();
        for (String lesson : new String[] {"zookeeper/java-lambdas", "zookeeper/tree"}) {
            type("/goto " + lesson);
            await("heading.dataset.lesson === '" + lesson + "'");
            assertThat(placesOfPanels()).as(lesson).isEqualTo(places);
        }
    }

    private void showTask() throws InterruptedException {
        workbook.navigator().open(COUNTER);
        while (!workbook.lesson().reading().isAtTask()) {
            type("/next");
        }
        showPage();
        browser.ask("Emulation.setDeviceMetricsOverride", window(1366, 657));
        awaitText("#editor", "is not written yet");
    }
}
