package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;

class DividersInBrowserIT extends PageInBrowser {
    @Test
    void theDividersMoveByMouseAndKeyboardAndEnterRestoresTheSizes() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/tree"));
        showPage();
        awaitText("#tree", workbook.session().given().value("old"));
        await("document.querySelectorAll('.divider:not([hidden])').length === 2");
        int width = browser.value("lesson.offsetWidth").asInt();
        int x = browser.value(element(".divider") + ".offsetLeft").asInt() + 4;

        mouse("mousePressed", x);
        mouse("mouseMoved", x - 100);
        mouse("mouseReleased", x - 100);
        awaitAbout("lesson.offsetWidth", width - 100);
        press("ArrowLeft");
        awaitAbout("lesson.offsetWidth", width - 124);
        assertThat(browser.value("document.body.dataset.mode").asString()).isEqualTo("live");
        press("Enter");
        awaitAbout("lesson.offsetWidth", width);

        int height = browser.value("cluster.offsetHeight").asInt();
        press("Tab");
        press("ArrowUp");
        awaitAbout("cluster.offsetHeight", height - 24);
        assertNoErrorsOrForeignRequests();

        reload();
        awaitAbout("cluster.offsetHeight", height - 24);
    }

    private void mouse(String type, int x) {
        browser.ask(
                "Input.dispatchMouseEvent", Map.of("type", type, "x", x, "y", 300, "button", "left", "clickCount", 1));
    }

    private void awaitAbout(String size, int pixels) throws InterruptedException {
        await("Math.abs(" + size + " - " + pixels + ") <= 2");
    }
}
