package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.net.http.WebServer;
import quorumbook.repl.workbook.program.ProgramFile;

/** The ways in which the editor's text could be lost. */
@Tag("ci")
class SavingInBrowserIT extends PageInBrowser {
    private ProgramFile file;

    @BeforeEach
    void openEditor() throws Exception {
        workbook.navigator().open(LessonId.of("zookeeper/one-shot-watches"));
        file = workbook.openProgram().orElseThrow().file();
        showPage();
        awaitText("#file", file.name());
        clickOn("nav [data-view=code]");
        write("// first");
        awaitSaved("// first");
    }

    @Test
    void textThatIsTypedDuringASaveIsSavedToo() throws Exception {
        browser.value("""
                const send = fetch;
                window.fetch = (address, options) => options?.body === '// second' && String(address).includes('program?')
                    ? new Promise(resolve => window.releaseSave = () => resolve(send(address, options)))
                    : send(address, options);""");
        write("// second");
        await("window.releaseSave");

        insert(" and third");
        browser.value("releaseSave()");

        awaitSaved("// second and third");
    }

    @Test
    void anotherEditorsTextIsLoadedAndAConflictKeepsBothTexts() throws Exception {
        Files.writeString(file.path(), "// second");
        awaitText("#editor", "// second");

        blockSaves(true);
        write("// mine");
        awaitText("#saved", "Not saved");
        Files.writeString(file.path(), "// theirs");
        blockSaves(false);
        awaitText("#reason", "Another tab or editor");
        press("Enter", CTRL);
        awaitText("#message", "your text is not saved");
        clickOn("#keep-file");

        awaitText("#editor", "// theirs");
        assertThat(file.path()).hasContent("// theirs");
        try (Stream<Path> files = Files.list(file.path().getParent())) {
            assertThat(files).anySatisfy(copy -> assertThat(copy).hasContent("// mine"));
        }
    }

    @Test
    void textFromAnInputMethodGoesToItsOwnExerciseAfterTheLessonHasChanged() throws Exception {
        // The error about the missing method is marked at the cursor.
        await("document.querySelector('.cm-lintPoint') !== null");
        blockSaves(true);
        browser.ask("Input.imeSetComposition", Map.of("text", "suo", "selectionStart", 3, "selectionEnd", 3));
        insert("\u9501");
        type("/goto zookeeper/lock");
        await("heading.dataset.program === 'zookeeper/lock' && document.body.dataset.view === 'code'");
        blockSaves(false);

        awaitSaved("// first\u9501");
        awaitText("#file", "lock.jsh");
        assertThat(workbook.openProgram().orElseThrow().hasOwnCode()).isFalse();
    }

    @Test
    void afterTheWorkbookHasEndedTheTextStaysAndTheNextProgramOnThePortGetsNothing() throws Exception {
        type("/web stop");
        await("document.body.dataset.mode === 'offline'");
        // A workbook that is killed cannot announce its end, so its page keeps trying to connect.
        browser.value("delete document.body.dataset.end; document.dispatchEvent(new Event('visibilitychange'))");
        List<String> posted = new CopyOnWriteArrayList<>();
        try (WebServer ignored = WebServer.start(config -> {
            config.jetty.port = address.getPort();
            config.routes.post("/*", request -> posted.add(request.body()));
            config.routes.sse(
                    address.getPath() + "events",
                    client -> client.sendEvent("update", "<header id=heading>forged</header>"));
        })) {
            assertThat(Eventually.holds(
                            PATIENCE,
                            () -> browser.heard("Network.eventSourceMessageReceived")
                                    .toString()
                                    .contains("forged")))
                    .isTrue();
            write("// late");
            awaitText("#reason", "only in this page");
        }

        assertThat(posted).isEmpty();
        assertThat(text("body"))
                .contains("// late", "Not saved", "Download my text")
                .doesNotContain("forged", "progress is saved");
        await("!dispatchEvent(new Event('beforeunload', {cancelable: true}))");
    }

    private void blockSaves(boolean blocked) {
        browser.ask("Network.setBlockedURLs", Map.of("urls", blocked ? List.of("*/program?*") : List.of()));
    }

    private void awaitSaved(String text) throws InterruptedException {
        assertThat(Eventually.look(PATIENCE, () -> file.read().text(), text::equals)
                        .last())
                .contains(text);
        awaitText("#saved", "Saved");
    }
}
