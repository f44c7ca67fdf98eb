package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Conversation.InputResult;

/** ZooKeeper on the page. */
class ElectionInBrowserIT extends PageInBrowser {
    @Test
    void anExerciseThatCountsEveryZxidIsSolvedWithAClickAndItsElectionCanBeReplayed() throws Exception {
        LessonId lesson = LessonId.of("zookeeper/later-election");
        String answer = workbook.content().answer(lesson).orElseThrow();
        workbook.navigator().open(lesson);
        showPage();
        clickOn("nav [data-view=cluster]");
        type(answer.substring(0, answer.indexOf("/kill zk3")));
        awaitText("#zk3", "0x100000008");
        awaitText("#tree", workbook.session().given().values().get("news"));

        clickOn("#zk3 summary");
        clickOn("#zk3 [data-verb=kill]");
        assertThat(runClick()).isEqualTo("/kill zk3");
        awaitText("#zk1", "votes for zk2");
        type("/start zk4\n/await\n/check");
        awaitText("#check", "Solved");
        awaitText("#zk2", "leader");

        press("f");
        await("document.body.dataset.mode === 'frozen'");
        while (!text("#zk4").contains("votes for itself")) {
            String shown = browser.value("stage.dataset.shown").asString();
            press("ArrowLeft");
            await("stage.dataset.shown !== '" + shown + "'");
        }
        assertThat(text("#zk4")).contains("0x100000007");
        assertThat(browser.value("document.querySelectorAll('.ballot').length").asInt())
                .isEqualTo(3);
        while (!text("#zk4").contains("votes for zk2")) {
            String shown = browser.value("stage.dataset.shown").asString();
            press("ArrowRight");
            await("stage.dataset.shown !== '" + shown + "'");
        }
        browser.value("document.activeElement.blur()");
        await("!message.textContent");
        assertFitsAProjector("election");
        press("Escape");
        awaitText("#zk4", "follower");
        assertNoErrorsOrForeignRequests();
    }

    @Test
    void aMenuKeepsItsFocusAcrossUpdatesAndAFailedCheckLinksToItsMoment() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/first-start"));
        Stream.of(1, 2, 3, 4).forEach(server -> type("/predict after-" + server + " none"));
        type("/start zk1 zk2 zk3 zk4\n/await");
        showPage();
        type("zk create /app <img/src=x>\nzk create -e /app/worker\nzk get -w /app");
        browser.value(element("#zk1 summary") + ".focus()");
        press("Enter");
        Stream.of(1, 2, 3, 4, 5).forEach(times -> press("ArrowDown"));

        type("zk create /app/later");
        awaitText("#tree", "later");
        awaitText("#tree", "watched by");
        assertThat(text("#tree")).contains("<img/src=x>", "ephemeral, owner");
        assertThat(browser.value("zk1.open && document.activeElement.dataset.verb")
                        .asString())
                .isEqualTo("isolate");
        press("Enter");
        assertThat(runClick()).isEqualTo("/isolate zk1");
        await("document.querySelectorAll('.cuts path').length === 4");

        assertThat(dialogue.submit("/check")).isEqualTo(InputResult.FAILED);
        awaitText("#result", "Show this moment");
        clickOn("#zk2 summary");
        assertFitsAProjector("isolated");
        clickOn("#result .link");
        await("document.body.dataset.mode === 'frozen'");
        clickOn("#zk2 summary");
        clickOn("#zk2 [data-verb=kill]");
        awaitText("#message", "Go live");
        assertNoErrorsOrForeignRequests();

        type("/web stop");
        awaitText("#mode", "Not connected");
    }
}
