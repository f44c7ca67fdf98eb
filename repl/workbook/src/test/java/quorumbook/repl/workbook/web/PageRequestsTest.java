package quorumbook.repl.workbook.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.lessons.LessonId;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.program.ProgramFile;

/** What the page's requests can and cannot do. The open lesson has no servers. */
@Isolated("A process that another test is starting can hold a closed port for a moment.")
class PageRequestsTest extends WorkbookWithPage {
    private static final String LOCK = "zookeeper/lock";

    private ProgramFile file;

    @BeforeEach
    void open() {
        file = workbook.programs().file(LessonId.of(LOCK)).orElseThrow();
        workbook.navigator().open(LessonId.of("closing/what-next"));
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
    void aRequestNeedsTheTokenAndCannotNameAPath() throws Exception {
        for (String path : List.of(
                "program", "errors", "completions", "signatures", "input", "input-completions", "end-input", "stop")) {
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

        for (String path : List.of("glossary", "search?q=lock", "address.js", "main-button.js", "download?file=x")) {
            assertThat(get(address.resolve("/wrong/" + path)).statusCode()).isEqualTo(403);
        }
        Path secret = Files.writeString(folder.resolve("secret"), "text");
        for (String key : List.of(secret.toUri().getRawPath(), DigestUtils.sha256Hex(secret.toString()))) {
            assertThat(get(address.resolve("download?file=" + key)).statusCode())
                    .isEqualTo(404);
            assertThat(get(address.resolve("program?lesson=" + key)).statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void aBadInputIsRefusedWithItsReason() {
        String large = "x".repeat(ProgramFile.MAX_BYTES + 1);
        assertThat(input("typed", large).join().body()).contains("at most 256 KiB");
        assertThat(post("input-completions?cursor=0", large).join().statusCode())
                .isEqualTo(413);
        assertThat(post("input-completions?cursor=9", "/le").join().statusCode())
                .isEqualTo(400);
        assertThat(input("typed", "/help\u001b[2J").join().body()).contains("control character");
        assertThat(input("answer", "/exit").join().body()).contains("no longer open");
        assertThat(post("input?kind=clicked&place=earlier", "/next").join().body())
                .contains("another part");
        assertThat(dialogue.remoteCommands().orElseThrow().take()).isEmpty();
    }

    @Test
    void aRepeatedRequestRunsOnce() throws Exception {
        var first = input("typed", "/help check");
        assertThat(runClick()).isEqualTo("/help check");
        assertThat(first.join().statusCode()).isEqualTo(200);
        assertThat(input("typed", "/help check").join().statusCode()).isEqualTo(200);
        assertThat(dialogue.remoteCommands().orElseThrow().take()).isEmpty();
    }

    @Test
    void aFileOfSettingsIsEditedInThePageAndIsNotRun() throws Exception {
        Path settings = folder.resolve("zoo.cfg");
        var opened = input("typed", "/edit " + settings);
        runClick();
        assertThat(opened.join().statusCode()).isEqualTo(200);
        String route = "program?lesson=" + DigestUtils.sha256Hex(settings.toString()) + "&version="
                + DigestUtils.sha256Hex("");
        assertThat(post(route, "tickTime=2000").join().statusCode()).isEqualTo(200);
        assertThat(post(route, "tickTime=1").join().statusCode()).isEqualTo(409);
        assertThat(settings).hasContent("tickTime=2000");
        assertThat(workbook.session().typedLines().all()).isEmpty();
    }

    @Test
    void aWrittenFileIsOfferedOnlyAsADownload() throws Exception {
        Path written = Files.writeString(folder.resolve("case.html"), "<script>");
        workbook.screen()
                .show(Page.builder()
                        .aboutFile(written, 0, Span.plain("written"))
                        .build());
        String link = "download?file=" + DigestUtils.sha256Hex(written.toString());
        assertThat(get(address).body()).contains(link);
        HttpResponse<String> response = get(address.resolve(link));
        assertThat(response.body()).isEqualTo("<script>");
        assertThat(response.headers().firstValue("Content-Disposition").orElseThrow())
                .startsWith("attachment");
    }

    @Test
    void outputStaysTextAndIsBounded() throws Exception {
        workbook.screen().stream(
                Screen.Stream.OUT, "too early\n" + "<img src=x>\n".repeat(CommandOutput.MAX_LINES) + "/wipe zk1\n");
        workbook.screen().showEvent(Page.of(Span.plain("<img src=y>")).then(Page.markdown("<img src=z>")));
        assertThat(get(address).body())
                .contains("&lt;img src=x", "&lt;img src=y", "&lt;img src=z", "The earlier lines", ">/wipe zk1</span>")
                .doesNotContain("<img", "too early");
    }

    @Test
    void aSearchGivesLinksAndItsQueryStaysText() throws Exception {
        assertThat(get(address.resolve("search?q=ephemeral")).body()).contains("href=\"#zookeeper/node-kinds/");
        assertThat(get(address.resolve("search?q=%3Cxyzzy%3E")).body())
                .contains("&lt;xyzzy")
                .doesNotContain("<xyzzy");
        assertThat(get(address.resolve("search")).statusCode()).isEqualTo(200);
    }

    @Test
    void aPortCanBeChosenAndABadOneIsRefusedWithItsReason() throws Exception {
        int port;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = taken.getLocalPort();
            List.of("/web --port " + port, "/web stop", "/web --port 70000", "/web --no-open --port " + port)
                    .forEach(dialogue::submitAll);
        }
        assertThat(screen.text()).contains("already has another port", "from 1 to 65535", "is in use");
        type("/web --port " + port + " --no-open");
        openPage();
        assertThat(address).hasHost("127.0.0.1").hasPort(port);
        assertThat(get(address).statusCode()).isEqualTo(200);
    }

    @Test
    void theNextLessonFoldsTheEarlierInputs() throws Exception {
        type("/help check");
        assertThat(get(address).body()).containsSubsequence("earlier-inputs", "</details>", "/help check");
        type("/goto kafka/java-futures");
        assertThat(get(address).body())
                .containsSubsequence("earlier-inputs", "/help check", "</details>", "id=\"progress\"");
    }

    @Test
    void theFirstLessonSpeaksOfThePage() {
        assertThat(html("welcome/first-steps"))
                .contains("The blue button", "with a star", "<em>Contents</em>", "<em>Cluster</em>", "type=\"radio\"")
                .doesNotContain("press Enter", "the role of each server", "/web");
    }

    @Test
    void onlyATemplateForThePromptHasAButton() {
        assertThat(html("kafka/maintenance")).contains("Copy to the prompt");
        assertThat(html("kafka/own-project")).doesNotContain("Copy to the prompt");
    }

    private String html(String lesson) {
        return String.join(
                "",
                new LessonHtml(workbook.content())
                        .of(workbook.content().lesson(LessonId.of(lesson)))
                        .values());
    }

    private HttpResponse<String> save(String version, String text) {
        return post("program?lesson=" + LOCK + "&version=" + version, text).join();
    }

    private CompletableFuture<HttpResponse<String>> input(String kind, String text) {
        return post("input?turn=0&kind=" + kind + "&place=" + LessonView.place(workbook), text);
    }
}
