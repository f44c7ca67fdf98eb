package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.workbook.html.Markdown;

/** Moving between lessons by clicks alone. */
class ReadingInBrowserIT extends PageInBrowser {
    @Test
    void anExampleIsSentWithItsIndentationAndEmptyLines() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/java-futures"));
        showPage();
        String java = "int one() {\n\n    return 1;\n}";
        browser.value(element(".example code") + ".innerHTML = `" + Markdown.codeLines("java", java) + "`");

        clickOn(".example button");

        assertThat(takeClick()).isEqualTo(java);
    }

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
    void thePageLoadsAgainWhenTheRequestForAScriptHasFailed() throws Exception {
        workbook.navigator().open(LessonId.of("kafka/java-futures"));
        openPage();
        browser.ask("Network.setBlockedURLs", Map.of("urls", List.of("*/web.js")));
        browser.open(address, window(1280, 720));
        assertThat(hasReceived("/web.js")).isFalse();

        browser.ask("Network.setBlockedURLs", Map.of("urls", List.of()));

        // Asking the page would fail while it is being replaced.
        assertThat(Eventually.holds(Duration.ofMinutes(1), () -> hasReceived("/web.js")))
                .isTrue();
        await("document.body?.dataset.mode === 'live'");
    }

    private boolean hasReceived(String file) {
        return browser.heard("Network.responseReceived").stream()
                .anyMatch(event -> event.get("response").get("url").asString().endsWith(file));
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
