package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import quorumbook.lessons.LessonId;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.timeline.Contrast;

/** Find, a compiler that does not answer, and the editor's colours. */
@Isolated("the prompt's language is that of all threads")
class EditorInBrowserIT extends PageInBrowser {
    @AfterEach
    void backToEnglish() {
        Translator.ENGLISH.select();
    }

    @Test
    void findReachesALineThatIsNotDrawnAndSpeaksThePagesLanguage() throws Exception {
        type("/language zh");
        String comments = "// a line\n".repeat(300);
        openEditor("int first;\n" + comments + "String word = \"needle\";\n" + comments);
        assertThat(text("#editor")).doesNotContain("needle");

        clickOn(".cm-scroller");
        press("f", CTRL);
        insert("needle");
        clickOn(".cm-search [name=next]");

        awaitText(".cm-searchMatch-selected", "needle");
        assertThat(text(".cm-search")).isNotBlank().doesNotContainPattern("[A-Za-z]");
        Contrast.assertReadable(browser, ".cm-search > *, .cm-searchMatch-selected");
        assertFitsAProjector("find");
        press("Escape");
        await("!document.querySelector('.cm-search') && document.activeElement.matches('.cm-content[tabindex]')");
        assertNoErrorsOrForeignRequests();
    }

    @Test
    void aRequestForErrorsThatFailsIsShownAndRepeatedWithoutAnEdit() throws Exception {
        openEditor("int count = ;");
        awaitText("#problems", "Line 1");
        browser.ask("Network.setBlockedURLs", Map.of("urls", List.of("*/errors?*")));
        write("int count = missing;");
        await("!uncompiled.hidden && !problems.hasChildNodes()");

        browser.ask("Network.setBlockedURLs", Map.of("urls", List.of()));

        awaitText("#problems", "cannot find symbol");
        await("uncompiled.hidden");
    }

    @Test
    void everyKindOfTokenIsReadableOnTheMarkedLine() throws Exception {
        openEditor("void follow(String path) throws Exception { zk.getData(\"/none\" + 1, false, null); } // throws\n");

        dialogue.submit("/check");

        await(element(".step-line .tok-string"));
        Contrast.assertReadable(browser, ".step-line span");
        assertThat(text(".sequence")).doesNotContain("NoNodeException");
        awaitText("#result", "NoNodeException");
    }

    private void openEditor(String text) throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/one-shot-watches"));
        var file = workbook.openProgram().orElseThrow().file();
        assertThat(file.save(text, file.read().version())).isPresent();
        showPage();
        awaitText("#file", file.name());
        clickOn("nav [data-view=code]");
    }
}
