package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

/** Moving between lessons by clicks alone. */
class ReadingInBrowserIT extends PageInBrowser {
    @Test
    void aLinkLeadsToItsLessonAndBackAndAReadingCanBeSkipped() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/java-futures"));
        showPage();

        clickOn(".prose a");
        assertThat(runClick()).isEqualTo("/goto zookeeper/java-lambdas");
        awaitText("#lesson blockquote", "Chapter: Java clients");
        await("!('busy' in heading.dataset)");
        picture("chapter", "light", 1366, 768);

        browser.value("history.back()");
        assertThat(runClick()).isEqualTo("/goto kafka/java-futures 1");
        awaitText("#lesson", "A future");
        await("!('busy' in heading.dataset)");

        clickOn("[data-line='/skip']");
        assertThat(takeClick()).isEqualTo("/skip");
        assertNoErrorsOrForeignRequests();
    }

    @Test
    void aTypedMoveIsInTheHistoryAndThePageSaysWhenTheWorkbookHasEnded() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/java-futures"));
        showPage();
        await("location.hash === '#kafka/java-futures/1'");
        browser.value("document.documentElement.lang = 'es'; window.isSamePage = true");
        type("/goto closing/what-next");
        await("location.hash === '#closing/what-next/1'");

        browser.value("history.back()");
        assertThat(runClick()).isEqualTo("/goto kafka/java-futures 1");
        browser.value("history.forward()");
        assertThat(runClick()).isEqualTo("/goto closing/what-next 1");

        dialogue.close();
        await("window.isSamePage && offline.innerText.includes('progress is saved')");
    }
}
