package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.Block;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.program.ProgramFile;

/** What the page's requests can and cannot do. The open lesson has no servers. */
class PageRequestsTest extends WorkbookWithPage {
    private static final String LOCK = "zookeeper/lock";

    private ProgramFile file;

    @BeforeEach
    void open() {
        file = workbook.programs().file(LessonId.of(LOCK)).orElseThrow();
        openPage();
    }

    @Test
    void aSaveThatIsBasedOnAnOlderVersionOverwritesOnlyOnRequestAndKeepsACopy() throws Exception {
        String start = file.read().version();
        assertThat(save(start, "// one tab").statusCode()).isEqualTo(200);
        assertThat(save(start, "// one tab").statusCode()).as("a repeated save").isEqualTo(200);

        assertThat(save(start, "// another tab").statusCode()).isEqualTo(409);
        assertThat(file.path()).hasContent("// one tab");

        assertThat(save(start + "&keep=mine", "// another tab").body()).contains("The other text is kept in");
        assertThat(file.path()).hasContent("// another tab");
        try (Stream<Path> files = Files.list(file.path().getParent())) {
            assertThat(files).anySatisfy(copy -> assertThat(copy).hasContent("// one tab"));
        }
    }

    @Test
    void aSaveThatFailsSaysWhyAndChangesNothing() throws Exception {
        String start = file.read().version();
        assertThat(save(start, "x".repeat(8 * ProgramFile.MAX_BYTES)).body()).contains("at most 256 KiB");
        assertThat(save(start, "{\\rtf1 text}").body()).contains("cannot be saved");

        Path obstacle = AtomicFiles.write(file.path().getParent(), "a file in place of the folder");
        assertThat(save(start, "// text").body()).contains("cannot be saved", "stays in this page");
        Files.delete(obstacle);

        assertThat(save(start, "x".repeat(ProgramFile.MAX_BYTES)).statusCode()).isEqualTo(200);
    }

    @Test
    void aRequestNeedsTheTokenAndCanNameNeitherAPathNorACommand() throws Exception {
        for (String path : List.of("program", "errors", "completions", "signatures", "button")) {
            assertThat(post("/wrong/" + path + "?keep=mine&lesson=" + LOCK, "x")
                            .get()
                            .statusCode())
                    .isEqualTo(403);
        }
        for (String lesson : List.of("../lock", "zookeeper/../" + LOCK, "zookeeper/tree", "zookeeper/none", "")) {
            assertThat(post("program?keep=mine&lesson=" + lesson, "x").get().statusCode())
                    .isEqualTo(404);
        }
        assertThat(file.path()).doesNotExist();

        assertThat(press("exit").get().statusCode()).isEqualTo(400);
        assertThat(press("answer&answer=y%0A/exit").get().statusCode()).isEqualTo(400);
        assertThat(press("answer&answer=/exit").get().body()).contains("no longer open");
        assertThat(post("button", "place=earlier&button=next").get().body()).contains("another part");
    }

    @Test
    void aLinkOpensItsLessonAndAReadingCanBeSkipped() throws Exception {
        assertThat(press("goto&answer=../elsewhere").get().statusCode()).isEqualTo(400);

        var opened = press("goto&answer=closing/recurring-ideas+2");
        assertThat(runClick()).isEqualTo("/goto closing/recurring-ideas 2");

        assertThat(opened.get().statusCode()).isEqualTo(200);
        assertThat(get(address).body()).contains("Part 2 of", "data-button=\"skip\"");
    }

    @Test
    void theOutputOfAnExampleStaysTextAndIsBounded() throws Exception {
        type("/next");
        Block example = LessonView.blocks(workbook).stream()
                .filter(Block.Run.class::isInstance)
                .findFirst()
                .orElseThrow();
        var response = press(Outputs.slotOf(example));
        assertThat(runClick()).isEqualTo("/help check");
        assertThat(response.get().statusCode()).isEqualTo(200);

        workbook.screen().stream(Screen.Stream.OUT, "too early\n" + "<img src=x>\n".repeat(CommandOutput.MAX_LINES));
        workbook.screen().happened(Page.of(Span.plain("<img src=y>")).then(Page.markdown("<img src=z>")));

        assertThat(get(address).body())
                .contains("&lt;img src=x", "&lt;img src=y", "&lt;img src=z", "The earlier lines")
                .doesNotContain("<img", "too early");
        type("/next");
        assertThat(get(address).body()).contains("The output of the previous example", "&lt;img src=x");
    }

    private HttpResponse<String> save(String version, String text) {
        return post("program?lesson=" + LOCK + "&version=" + version, text).join();
    }

    private CompletableFuture<HttpResponse<String>> press(String button) {
        return post("button", "place=" + LessonView.place(workbook) + "&button=" + button);
    }
}
